#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace inbox {

/// What a column does for its queue. Each role is played by one column at
/// most, `data` and `fetched` by any number; only `id` is required. The order
/// is the order of a description's columns (C-001).
enum class column_role : std::uint8_t {
  id,            ///< Names the row; the claim order's last tie breaker.
  group,         ///< The queue a row belongs to, or its FIFO group.
  partition_key, ///< Rows of one key keep their order on one worker.
  unique_key,    ///< Names a task: no two rows of the table have the same.
  priority,      ///< A smaller value is claimed first.
  retry_after,   ///< The row is due from this instant on.
  attempt,       ///< Counts deliveries, from `table_spec::attempts_from`.
  locked_until,  ///< The lease, and with it the form of the table.
  status,        ///< Ready, running, done or dead; see `job_statuses`.
  processed_at,  ///< Set when the row is finished; without it, it is deleted.
  created_at,    ///< When the row was added; read for its age alone.
  last_error,    ///< Why the last delivery failed, if it did.
  history,       ///< A line for each delivery that failed, the last one below.
  result,        ///< What the handler returned, written when the job is done.
  progress,      ///< What the running handler last reported, as JSON.
  run_id,        ///< Names a workflow run; its checkpoints are keyed by it.
  parent,        ///< The wait that counts this job's end, if it is a child.
  headers,       ///< A JSON object of strings.
  payload,       ///< The message.
  max_attempts,  ///< The job's own limit, in place of the queue's; may be NULL.
  max_retries,   ///< That limit without the first attempt.
  data,          ///< A column of the service's own.
  fetched,       ///< The same, read by a fetch alone and never inserted.
};

/// How many there are, `data` and `fetched` included.
inline constexpr auto role_count = static_cast<std::size_t>(
                                     column_role::fetched)
                                   + 1;

/// The roles a description may name, in column order.
inline constexpr std::array named_roles{
  column_role::id,
  column_role::group,
  column_role::partition_key,
  column_role::unique_key,
  column_role::priority,
  column_role::retry_after,
  column_role::attempt,
  column_role::locked_until,
  column_role::status,
  column_role::processed_at,
  column_role::created_at,
  column_role::last_error,
  column_role::history,
  column_role::result,
  column_role::progress,
  column_role::run_id,
  column_role::parent,
  column_role::headers,
  column_role::payload,
  column_role::max_attempts,
  column_role::max_retries,
};

/// The role as descriptions and files name it.
constexpr std::string_view to_string(column_role role) noexcept {
  switch (role) {
    case column_role::id: return "id";
    case column_role::group: return "group";
    case column_role::partition_key: return "partition_key";
    case column_role::unique_key: return "unique_key";
    case column_role::priority: return "priority";
    case column_role::retry_after: return "retry_after";
    case column_role::attempt: return "attempt";
    case column_role::locked_until: return "locked_until";
    case column_role::status: return "status";
    case column_role::processed_at: return "processed_at";
    case column_role::created_at: return "created_at";
    case column_role::last_error: return "last_error";
    case column_role::history: return "history";
    case column_role::result: return "result";
    case column_role::progress: return "progress";
    case column_role::run_id: return "run_id";
    case column_role::parent: return "parent";
    case column_role::max_attempts: return "max_attempts";
    case column_role::max_retries: return "max_retries";
    case column_role::headers: return "headers";
    case column_role::payload: return "payload";
    case column_role::data: return "data";
    case column_role::fetched: return "fetched";
  }
  return "unknown";
}

} // namespace inbox
