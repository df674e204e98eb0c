#pragma once

#include <map>

#include "inbox/store/executor.hpp"

namespace inbox::store {

/// Stores the states of typed actors and frees their leases, with one write to
/// each job. It takes the place of a snooze.
class turn_ends {
public:
  /// @param due nothing keeps the job's due time and its last error.
  void add(const value& id, const std::optional<std::string>& state,
           std::optional<time_point> due, bool raises_priority);

  /// @param on_due is called, as by `executor::read`, if a job that has kept
  ///        its due time is due.
  /// @pre the jobs are locked, and still held.
  [[nodiscard]] expected<void> write(const executor& tables, time_point now,
                                     const std::function<void()>& on_due) const;

private:
  struct jobs {
    std::vector<value> ids;
    std::vector<value> states;
    std::vector<value> due_times;
  };

  /// By whether they get a due time, and a higher priority.
  std::map<std::pair<bool, bool>, jobs> groups_;
};

} // namespace inbox::store
