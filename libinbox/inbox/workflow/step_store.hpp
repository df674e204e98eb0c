#pragma once

// The table "inbox_steps", which lies in the schema of the jobs' table. Whoever
// changes a run's records holds the lock on its job's row.

#include <vector>

#include "inbox/statements/batch_sql.hpp"
#include "inbox/workflow/step_record.hpp"

namespace inbox {

/// The table that holds the steps of these jobs.
table_name steps_table_of(const table_name& jobs);

/// A time as that table stores it: microseconds since 1970.
value step_time(std::optional<time_point> time);

/// Appends a condition for one record.
detail::sql_text& where_step(detail::sql_text& statement,
                             std::string_view run_id, step_kind kind,
                             std::string_view name);

/// Why a queue's table cannot hold workflows; nothing if it can.
std::optional<std::string> find_workflow_obstacle(const table& jobs);

/// Reads and writes the records of one queue's workflows, on one connection.
class step_store {
public:
  /// The arguments outlive this.
  step_store(connection& database, const dialect& sql, const table& jobs)
    : database_(database), sql_(sql), jobs_(jobs) {}

  /// The records of a run, in the order in which they began.
  expected<std::vector<step_record>> read(std::string_view run_id) const;
  /// Nothing if there is no such record.
  expected<std::optional<step_state>> state_of(std::string_view run_id,
                                               const step_record& step) const;

  /// Appends the values that `insert` takes for one record.
  static void append(std::string_view run_id, const step_record& step,
                     std::vector<value>& values);
  expected<void> insert(std::span<const value> values) const;
  /// Stores a new state. A time-out is stored only if the record still waits.
  expected<void> update(std::string_view run_id, const step_record& step) const;

  /// Gives each job the proposed run id, unless it has one.
  /// @returns the run id of each job; empty for a job that does not exist.
  expected<std::vector<std::string>>
  start_runs(std::span<const value> ids, std::span<const value> proposed) const;

  /// Locks a job's row if that attempt still holds its lease.
  /// @returns whether it does.
  expected<bool> lock_if_held(const value& id, std::string_view run_id,
                              const token& held, time_point now) const;

private:
  expected<void> read_run_ids(std::span<const value> ids,
                              std::span<std::string> into) const;
  const std::string& column(column_role role) const {
    return jobs_.find(role)->name;
  }

  connection& database_;
  const dialect& sql_;
  const table& jobs_;
};

} // namespace inbox
