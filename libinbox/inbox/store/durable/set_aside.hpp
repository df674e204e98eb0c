#pragma once

// Messages that were set aside. They are rows of inbox_messages that belong to
// no run, so they outlive their job, and older programs never read them:
//
//   run_id         "aside:" and a hash of the table's and the queue's name
//   topic          the job's id
//   ordinal        the time in microseconds, made unique within the job
//   body           the value
//   start_payload  a JSON object: topic, reason, the job's unique key, and
//                  the further fields of a typed actor's `aside_message`

#include "inbox/admin/mail.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::store {

/// Begins the reason or error of a message whose sender has had a final error.
inline constexpr std::string_view sender_was_told
  = "its sender was told, and may have undone its part: ";

/// Follows that, or begins the reason, for `aside_origin::promise`.
inline constexpr std::string_view handler_has_run
  = "its handler has run, but its promise has failed: ";

/// What a typed actor's message was.
enum class aside_origin : std::uint8_t {
  unknown, ///< It is a workflow's, or an earlier release has set it aside.
  mail,
  internal, ///< A message of `send_later`, or a `failed_message`.
  timer,
  continuation,
  promise, ///< Mail whose handler has committed.
};

struct aside_message {
  std::string topic{};
  std::string json{};
  std::string reason{};
  std::string request_key{}; ///< that a resend keeps; may be empty
  aside_origin origin = aside_origin::unknown;
  std::int64_t timer = 0; ///< the serial under which it is parked
  /// The agenda entry that a continuation's resend opens again; may be empty.
  std::string promise{};
};

/// Stores what `end_message` has set aside. @pre `tables` has the job's queue.
expected<void> set_aside(const executor& tables, const value& job_id,
                         const std::optional<std::string>& unique_key,
                         const aside_message& message, time_point now);

/// A message's key stays, so that a sender's repeat is still a duplicate.
expected<void> take_from_mailbox(const executor& tables,
                                 std::string_view run_id,
                                 const mail_item& message);

struct stored_aside {
  mail_item message{};
  std::optional<std::string> actor_key{};
  aside_origin origin
    = aside_origin::unknown; ///< These three as in `aside_message`.
  std::int64_t timer = 0;
  std::string promise{};

  /// Whether the job that has its id now, and that key, may be its own. The id
  /// of a deleted job can be used again after a move to another database.
  [[nodiscard]] bool may_belong_to(std::string_view unique_key) const {
    return unique_key.empty() || actor_key == unique_key;
  }
};

/// @param job_id NULL for all jobs of the queue.
expected<std::vector<stored_aside>> read_aside(const executor& tables,
                                               const value& job_id,
                                               const mail_options& which);

/// Nothing if the job has no message of that number.
expected<std::optional<stored_aside>>
find_aside(const executor& tables, const value& job_id, std::int64_t number);

/// Passes each message of the queue, without its value, until that gives false.
expected<void>
scan_aside(const executor& tables,
           const std::function<bool(const stored_aside&)>& visit);

/// Whether the reason contains the text. The case of ASCII letters is ignored.
bool has_reason(const mail_item& message, std::string_view text);

/// @returns whether the message existed.
expected<bool> delete_aside(const executor& tables, const value& job_id,
                            std::int64_t number);

/// The number of the queue's messages that are set aside.
expected<std::uint64_t> count_aside(const executor& tables);

} // namespace inbox::store
