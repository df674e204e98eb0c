#pragma once

#include "inbox/store/executor.hpp"

namespace inbox::store {

/// Stores the states of typed actors and frees their leases, with one write to
/// each job. It takes the place of a snooze.
class turn_ends {
public:
  /// Keeps the job's due time and its last error.
  void add_idle(const value& id, const std::optional<std::string>& state);
  /// Also raises a priority of 0. @param error may be empty.
  void add(const value& id, const std::optional<std::string>& state,
           time_point due, const std::string& error);

  /// @param on_due is called, as by `executor::read`, if a job that has kept
  ///        its due time is due.
  /// @pre the jobs are locked, and still held.
  [[nodiscard]] expected<void> write(const executor& tables, time_point now,
                                     const std::function<void()>& on_due) const;

private:
  std::vector<value> idle_ids_;
  std::vector<value> idle_states_;
  std::vector<value> ids_;
  std::vector<value> states_;
  std::vector<value> due_times_;
  std::vector<value> errors_;
  bool has_errors_ = false;
};

} // namespace inbox::store
