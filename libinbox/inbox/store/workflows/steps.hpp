#pragma once

// The table inbox_steps. A transaction that changes a run's records holds the
// lock on its job's row.

#include "inbox/store/executor.hpp"
#include "inbox/workflow/step_record.hpp"

namespace inbox::store {

/// A new value for a run_id column.
std::string new_run_id();

/// A time as the table stores it: microseconds since 1970.
value step_time(std::optional<time_point> time);

/// The records of a run, in the order in which they began.
expected<std::vector<step_record>> read_steps(const executor& tables,
                                              std::string_view run_id);

/// The records of many runs.
class batch_of_runs {
public:
  /// Asks by `executor::read`. This must not move until the result has come.
  expected<void> read(const executor& tables, std::span<const value> run_ids,
                      std::size_t most);
  /// By run id; none if they are more than `most`. A run with a large value or
  /// an unknown record is left out.
  [[nodiscard]] std::map<std::string, std::vector<step_record>> records() const;

private:
  std::vector<row> rows_;
  std::size_t most_ = 0;
};

/// The stored state of a record; nothing if there is none.
expected<std::optional<step_state>> read_step_state(const executor& tables,
                                                    std::string_view run_id,
                                                    const step_record& step);

/// The run id, kind, name, deadline and unfinished children of each open wait
/// of these runs. Sleeps and signals come first, by their start, and also have
/// the topic that the run's mailbox waits for.
expected<std::vector<row>> read_open_waits(const executor& tables,
                                           std::span<const value> run_ids);

/// Appends the values that `insert_steps` takes for one record.
void append_step(std::string_view run_id, const step_record& step,
                 std::vector<value>& values);
expected<void> insert_steps(const executor& tables,
                            std::span<const value> values);

/// Stores a new state. A time-out is stored only if the record still waits.
expected<void> update_step(const executor& tables, std::string_view run_id,
                           const step_record& step);

/// Deletes a record that still waits, or waits for its next try.
expected<void> delete_open_step(const executor& tables, std::string_view run_id,
                                const step_record& step);

/// Deletes a record, and its fan-out if it has one.
expected<void> delete_step(const executor& tables, const value& run_id,
                           const step_record& step);

/// Deletes what a restart leaves behind. Unread signals and messages stay.
expected<void> delete_round(const executor& tables, std::string_view run_id,
                            std::span<const value> read_signals);

/// Whether the run has a dead child, a step that failed for good, or a value
/// that was rejected.
expected<bool> has_recorded_failure(const executor& tables,
                                    std::string_view run_id);

/// Deletes the steps, fan-outs and messages of these runs.
/// @param keep_children keeps the records of unfinished fan-outs, by which a
///        cancellation finds the children. The last child deletes them.
expected<void> delete_runs(const executor& tables,
                           std::span<const value> run_ids,
                           bool keep_children = false);

} // namespace inbox::store
