#pragma once

// Messages that were set aside. They are rows of inbox_messages that belong to
// no run, so they outlive their job, and older programs never read them:
//
//   run_id         "aside:" and a hash of the table's and the queue's name
//   topic          the job's id
//   ordinal        the time in microseconds, made unique within the job
//   body           the value
//   start_payload  a JSON object: topic, reason, the job's unique key, and
//                  the request key of a typed actor's message

#include "inbox/admin/mail.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::store {

/// Begins the reason or error of a message whose sender has had `on_failed`.
inline constexpr std::string_view sender_was_told
  = "its sender was told, and may have undone its part: ";

struct aside_message {
  std::string topic{};
  std::string json{};
  std::string reason{};
  std::string request_key{}; ///< that a resend keeps; may be empty
};

/// Stores the copy. The caller removes the message and informs its sender.
/// @pre the job's row is locked, and `tables` has its queue.
expected<void> set_aside(const executor& tables, const value& job_id,
                         std::string_view run_id, const aside_message& message,
                         time_point now);

/// A workflow whose row is locked.
struct mail_owner {
  value id{};
  std::string run_id{};
  std::optional<std::string> unique_key{};
  bool is_unfinished = false;
  bool is_dead = false;
  bool is_typed_actor = false;
  time_point lease_end{}; ///< 1970 without a lease
};

/// Locks a job of the queue in any state. @returns `errc::no_such_job`.
expected<mail_owner> lock_mail_owner(const executor& tables, const value& id);

/// Keeps a worker whose lease has ended from writing, by changing its token.
/// A typed actor's turn is all or nothing, so its lease is ended at any time.
/// @returns false, and changes nothing, while another workflow's lease lasts.
expected<bool> exclude_workers(const executor& tables, const mail_owner& job,
                               time_point now);

/// Sets an unread or received message aside, takes it out of the mailbox, and
/// fails its request. The caller deletes the record of a received one.
expected<void> take_aside(const executor& tables, const mail_owner& job,
                          const mail_item& message, const std::string& reason);

/// Forgets that a request was set aside, so that it can be sent with its key.
expected<void> reopen_request(const executor& tables,
                              const request_address& request);

struct stored_aside {
  mail_item message{};
  std::optional<std::string> actor_key{};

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
