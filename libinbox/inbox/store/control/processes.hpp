#pragma once

// The table inbox_processes, with a heartbeat of each running service.

#include <set>

#include "inbox/store/executor.hpp"
#include "inbox/table/served_queues.hpp"

namespace inbox::store {

inline constexpr duration heartbeat_interval = std::chrono::seconds{20};
/// A process whose heartbeat is older counts as gone.
inline constexpr duration heartbeat_lifetime = std::chrono::minutes{1};

inline constexpr std::string_view processes_table
  = "CREATE TABLE IF NOT EXISTS {inbox_processes} (\n"
    "  id {text:64} NOT NULL PRIMARY KEY,\n"
    "  seen_at BIGINT NOT NULL,\n"
    "  status /*! LONG */ VARCHAR /*! CHARACTER SET utf8mb4 */ NOT "
    "NULL\n){options}";

/// The capacity of one healthy process that serves the queue with that pool.
queue_capacity capacity_of(const subscription& queue, const pool& connections);

/// Stores a heartbeat, with the database's time. The first one also deletes
/// those of processes that are gone.
/// @param marks for each queue, the `code_wait_mark` of its actors, or nothing.
expected<void> write_heartbeat(const executor& tables,
                               const process_status& process,
                               std::span<const std::string> marks);
/// The marks of the processes that serve the queue. That of a process of 0.4.0
/// or earlier is empty.
[[nodiscard]] expected<std::set<std::string>>
read_code_wait_marks(const executor& tables);
/// Stores a row like a heartbeat. `read_processes` ignores other statuses.
[[nodiscard]] expected<void> write_process_row(const executor& tables,
                                               const std::string& id,
                                               const std::string& status);
expected<void> delete_heartbeat(const executor& tables, const std::string& id);
/// Deletes those of processes that are gone.
expected<void> delete_old_heartbeats(const executor& tables);
/// Removes the key of one of the queue's actors from all heartbeats.
expected<void> forget_actor(const executor& tables, const std::string& key);

/// The living processes, the oldest first.
expected<process_list> read_processes(const executor& tables);

} // namespace inbox::store
