#pragma once

// Reads the records and the mail of many claimed actors in shared statements.

#include <deque>
#include <map>

#include "inbox/commit/durable/actor_agenda.hpp"
#include "inbox/replay/workflow_environment.hpp"

namespace inbox {

/// A workflow that keeps restarting goes back into its queue after so many.
inline constexpr std::int64_t messages_per_claim = 96;
inline constexpr std::size_t max_loaded_actors = 128;

/// How far a workflow has read the messages of one topic.
struct topic_reader {
  std::string topic{};
  /// No unread message of the topic has this ordinal or a lower one. Queries
  /// begin here, and so do not walk the index entries of deleted messages.
  std::int64_t last = 0;
  bool takes_requests = false;
  std::deque<store::stored_message> next{};
  bool has_more = true; ///< than `next`

  /// The position, as the value of a `receive` that waits.
  [[nodiscard]] std::string save() const;
  /// The position that one of these records holds, if any.
  static std::optional<topic_reader>
  resume(std::span<const step_record> records);
};

/// How far a job's mail has come from `inbox.signals`, for its due deadlines.
struct mail_delivery {
  time_point complete_until{}; ///< None that was sent by then still waits.
  bool is_held = false;        ///< The next one could not be moved.
};

/// How long a deadline waits for such mail. Its delivery ends that sooner.
inline constexpr duration held_mail_pause = 250ms;

struct loaded_run {
  std::vector<step_record> records{};
  std::optional<topic_reader> mail{};
  actor_agenda agenda{}; ///< of a typed actor
  mail_delivery delivery{};
};

/// A typed actor's agenda, from its records.
actor_agenda agenda_in(std::span<const step_record> records,
                       std::string_view run_id);

/// Moves the mail that waits for jobs with a due deadline. Whatever was read of
/// them before may be outdated then.
expected<std::vector<mail_delivery>>
deliver_before_deadlines(const store::executor& tables,
                         std::span<const delivery* const> jobs, time_point now);

/// Whether the queue's typed actors get a different lease token with each
/// claim. The token alone then keeps a turn that has lost its lease from
/// committing. Otherwise each turn also counts a round; see `check_rounds`.
[[nodiscard]] bool is_guarded_by_token(const subscription& queue) noexcept;

/// Empty if the job has none.
std::string unique_key_of(const delivery& job);

/// The ordinal of the newest message that the records' mailbox has had.
std::int64_t last_ordinal_of(std::span<const step_record> records);

/// Gives the repeated requests among the readers' messages their replies.
/// @param readers each with its actor's unique key.
expected<void> find_earlier_replies(
  const store::executor& tables,
  const std::vector<std::pair<std::string, topic_reader*>>& readers);

/// Whether `load_actors` can load the job.
bool may_be_actor(const delivery& job);

/// A job that is missing from the result loads itself, and reports the errors.
/// @param jobs from 1 to `max_loaded_actors`, for which `may_be_actor` holds.
std::map<delivery_number, loaded_run>
load_actors(const workflow_environment& environment,
            std::span<const shared_delivery> jobs);

} // namespace inbox
