#pragma once

// Reads the records and the mail of many claimed actors in shared statements.

#include <deque>
#include <map>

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

struct loaded_run {
  std::vector<step_record> records{};
  std::optional<topic_reader> mail{};
};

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
