#pragma once

// Fan-out and fan-in. A fan-out is a set of children that one job waits for.
// Its tables lie in the schema of the jobs' tables.

#include "inbox/workflow/child.hpp"
#include "inbox/workflow/job_writes.hpp"

namespace inbox {

/// Names a fan-out, and the job that waits for it.
struct fan_out {
  value parent_id{};    ///< the row's
  std::string run_id{}; ///< what the parent's run_id column holds
  std::string name{};   ///< unique within the run; at most 255 bytes
};

/// The state with that stored name; `dropped` for an unknown name.
child_state to_child_state(std::string_view name);

/// A new value for a run_id column.
std::string new_run_id();

/// Adds the children of a job of `batch.queue`. The child that ends last makes
/// the parent due, in the transaction that ends it.
/// @returns `errc::invalid_setting` for more than `max_children`, for a
///          unique key and for a child that its parent would hold back, and
///          `errc::missing_role` for a table without a role that it needs.
expected<void> add_children(write_batch& batch, const fan_out& parent,
                            std::span<const child_jobs> children);

/// The key that a waiting job holds back; nothing unless it has one and its
/// queue is ordered by key.
expected<std::optional<std::string>> held_back_key(connection& database,
                                                   const dialect& sql,
                                                   const subscription& queue,
                                                   const value& id);

/// How many children have not ended; nothing if there is no such fan-out. It
/// locks nothing. A parent that reads this while its own row is locked, and
/// then waits, cannot miss the wake-up.
expected<std::optional<std::uint64_t>>
remaining_children(connection& database, const dialect& sql,
                   const table_name& jobs, std::string_view run_id,
                   std::string_view name);

/// The children of one fan-out or, without a name, of the whole run, in the
/// order in which they were added.
expected<std::vector<child_status>>
read_children(connection& database, const dialect& sql, const table_name& jobs,
              std::string_view run_id, std::optional<std::string_view> name);

/// How a child has ended.
struct child_end {
  std::string link{};                    ///< what its parent column holds
  child_state state = child_state::done; ///< never `unfinished`
  std::optional<std::string> text{};     ///< its result, or its error
};

/// Records the ends, counts down once for each fan-out, and wakes the parents
/// that have no unfinished child left. Only a child's first end counts.
expected<void> count_children(write_batch& batch,
                              std::span<const child_end> ends);

/// Deletes the fan-outs of these runs, with their records of children.
/// @param keep_unfinished keeps those whose children may have to be cancelled.
///        The last child to end deletes them.
expected<void> delete_fan_outs(write_batch& batch,
                               std::span<const value> run_ids,
                               bool keep_unfinished = false);

} // namespace inbox
