#pragma once

#include <optional>
#include <string>
#include <vector>

#include "inbox/values/actor_activity.hpp"

namespace inbox {

/// What restricts the jobs that a process runs of one queue.
struct queue_capacity {
  std::uint64_t jobs = 0; ///< that it can run at once; 0 if it can start none
  std::uint32_t most_at_once = 0;  ///< 0 without a concurrency limit
  std::uint32_t most_a_minute = 0; ///< 0 without a rate limit
  bool is_ordered = false;         ///< by key, or as a FIFO group
  std::uint64_t limited_keys = 0;  ///< as in `queue_snapshot`
  /// Nearly all of its recent claims were full, and no key is limited.
  bool is_saturated = false;
};

/// A queue as a process reports it.
struct served_queue {
  std::string table{};              ///< without its schema
  std::string group{};              ///< empty in a table without groups
  std::vector<std::string> nodes{}; ///< the connected nodes that run its jobs
  std::optional<queue_capacity> capacity{}; ///< Older versions report none.
  actor_activity actors{};   ///< empty unless durable actors are at work
  bool holds_actors = false; ///< Its handler is an `inbox::durable`.

  /// Its group, or else its table.
  [[nodiscard]] const std::string& name() const noexcept {
    return group.empty() ? table : group;
  }
};

/// What a running service last wrote about itself. Recovery does not use it.
struct process_status {
  std::string id{};        ///< of the service; a process may have several
  std::string host{};      ///< its name
  std::int64_t pid = 0;    ///< on that host
  std::string version{};   ///< of libinbox
  time_point started_at{}; ///< by the host's clock
  time_point seen_at{};    ///< by the database's clock
  std::vector<served_queue> queues{};   ///< in the schema that was read
  std::vector<std::string> schedules{}; ///< their names
};

/// Nothing if the table inbox_processes does not exist.
using process_list = std::optional<std::vector<process_status>>;

} // namespace inbox
