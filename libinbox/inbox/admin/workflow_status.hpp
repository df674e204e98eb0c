#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>

#include "inbox/statements/driver.hpp"
#include "inbox/workflow/child.hpp"
#include "inbox/workflow/step_record.hpp"

namespace inbox {

/// What a workflow, or a job that was added with its children, waits for.
struct job_wait {
  step_kind kind = step_kind::signal;    ///< `step` between its tries
  std::string name{};                    ///< of the signal, sleep or fan-out
  std::uint64_t unfinished_children = 0; ///< zero for the other kinds
  std::optional<time_point> until{};     ///< the time-out, or a sleep's end
  std::string topic{};                   ///< of the awaited message, if known
};

/// The words that follow "waiting for": `signal "approved"`, or `3 children`.
std::string to_string(const job_wait& wait);

/// What a job's `job_state` leaves out.
struct workflow_status {
  /// Set if the job is delayed by a wait, and not by a failed attempt.
  std::optional<job_wait> wait{};
  bool is_cancelled = false; ///< as `admin::result` reports it
  bool is_child = false;     ///< whether it was added for a parent
  bool is_actor = false;     ///< whether it is a typed actor
};

/// Statuses by the `id_text` of their jobs.
using workflow_statuses = std::map<std::string, workflow_status>;

/// Whether the table has a column that a `workflow_status` depends on.
bool has_workflow_statuses(const table& jobs) noexcept;

/// Reads the statuses of jobs in the queue's table, with up to five queries for
/// each 128 jobs. An id that matches no job is left out.
/// @param ids as a list or `admin::parse_ids` returns them.
expected<workflow_statuses> read_workflow_statuses(connection& database,
                                                   const dialect& sql,
                                                   const subscription& queue,
                                                   std::span<const value> ids);

/// The parent of a child.
struct job_parent {
  std::string queue{}; ///< its group; empty if its table has none
  std::string id{};    ///< as `id_text` writes it
  /// The child's first end, which is the only one that the parent sees.
  child_state seen_as = child_state::unfinished;
};

/// Finds the parent of a job that `admin::show` has read.
/// @returns nothing if the job is no child, or its parent has been deleted.
expected<std::optional<job_parent>> read_parent(connection& database,
                                                const dialect& sql,
                                                const table& jobs,
                                                const row& child);

} // namespace inbox
