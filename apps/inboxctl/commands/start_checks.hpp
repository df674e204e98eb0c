#pragma once

#include "workspace.hpp"

namespace inboxctl {

/// Runs for `doctor` the checks with which `serve` starts, except those of the
/// table, which `inbox::admin::doctor` has.
class start_checks {
public:
  explicit start_checks(const workspace& work) : work_{work} {}

  /// Checks a queue and its schedules, beside the queues of earlier calls.
  inbox::findings check(const inbox::queue_settings& queue);

private:
  inbox::expected<void> check_settings(const inbox::queue_settings& queue);
  inbox::findings check_schedules(const inbox::queue_settings& queue) const;

  const workspace& work_;
  std::vector<inbox::shared_statements> served_;
};

} // namespace inboxctl
