#pragma once

// The tables inbox_fan_outs and inbox_children. A fan-out is a set of children
// that one job waits for.

#include "inbox/store/executor.hpp"
#include "inbox/workflow/child.hpp"

namespace inbox {

/// How `last_error` begins for a job that is done, if its result was refused.
inline constexpr std::string_view result_not_stored
  = "the result was not stored: ";

/// The reason with which a cancelled job is dropped.
inline constexpr std::string_view cancelled_reason = "cancelled";

/// Names a fan-out, and the job that waits for it.
struct fan_out {
  value parent_id{};    ///< the row's
  std::string run_id{}; ///< what the parent's run_id column holds
  std::string name{};   ///< unique within the run; at most 255 bytes
};

/// How a child has ended.
struct child_end {
  std::string link{};                    ///< what its parent column holds
  child_state state = child_state::done; ///< never `unfinished`
  std::optional<std::string> text{};     ///< its result, or its error
};

/// The state with that stored name; `dropped` for an unknown name.
child_state to_child_state(std::string_view name);

namespace store {

/// The key of a fan-out and the ordinal of one of its children. Nothing for a
/// parent column that libinbox did not write.
std::optional<std::pair<std::string, std::int64_t>>
parse_link(std::string_view link);

expected<void> insert_fan_out(const write_batch& batch, const fan_out& parent,
                              const std::string& key, std::size_t children);

/// @param first the ordinal of the first of these children.
expected<void> insert_children(write_batch& batch, const child_jobs& children,
                               std::span<const row_id> ids,
                               const std::string& key, std::size_t first);

/// Whether one fan-out or, without a name, any of the run has unfinished
/// children. It locks nothing. A parent that reads this while its own row is
/// locked, and then waits, cannot miss the wake-up.
expected<bool> waits_for_children(const executor& tables,
                                  std::string_view run_id,
                                  std::optional<std::string_view> name = {});

struct stored_child : child_status {
  std::size_t unread_bytes = 0; ///< of a result that was left out
};

/// The children of one fan-out or, without a name, of the whole run, in the
/// order in which they were added. Only short results come with them.
expected<std::vector<stored_child>>
read_children(const executor& tables, std::string_view run_id,
              std::optional<std::string_view> name = {});

/// The first of these children with their results: a few megabytes, and at
/// least one child. @pre `children` is not empty.
expected<std::vector<child_status>>
read_result_page(const executor& tables,
                 std::span<const stored_child> children);

/// These children with their results.
expected<std::vector<child_status>>
read_child_results(const executor& tables,
                   std::span<const stored_child> children);

/// The children of a run that have not ended.
expected<std::vector<child_status>>
read_unfinished_children(const executor& tables, std::string_view run_id);

/// The parent's address and the child's state; no row if there is no parent.
expected<std::vector<row>> read_child_link(const executor& tables,
                                           std::string_view link);

/// Tells a run's fan-outs that its job has moved to the table of `target`.
expected<void> follow_parent(const executor& target, const value& run_id);

/// Records the ends, counts down once for each fan-out, and wakes the parents
/// that have no unfinished child left. Only a child's first end counts.
expected<void> count_children(write_batch& batch,
                              std::span<const child_end> ends);

/// Counts the run's dead children as unfinished again, except in these
/// fan-outs.
expected<void> reopen_dead_children(const executor& tables,
                                    std::string_view run_id,
                                    std::span<const std::string> except);

/// Deletes one fan-out, with its records of children.
expected<void> delete_fan_out(const executor& tables, const value& run_id,
                              std::string_view name);

/// Deletes the fan-outs of these runs, with their records of children.
expected<void> delete_fan_outs(const executor& tables,
                               std::span<const value> run_ids,
                               bool keep_unfinished);

} // namespace store

} // namespace inbox
