#pragma once

#include <future>

#include "inbox/statements/online_changes.hpp"
#include "inbox/store/schema/migration_waits.hpp"

namespace inbox {

/// Runs one step. The driver blocks, so the step gets a thread, and the caller
/// watches it through another connection. The connections outlive this.
class index_step_run {
public:
  index_step_run(index_step step, connection& builder, connection& watcher,
                 migration_waits& waits);

  const index_step& step() const noexcept { return step_; }

  /// Waits for at most a second, and does not use the watching connection.
  bool ends_soon() const;

  /// Waits for the end. Call it once.
  /// @returns `errc::busy` if the step gave way to writers, after a pause in
  ///          which they catch up.
  expected<void> finish();

private:
  /// @returns whether the step had to be interrupted.
  bool watch();
  std::string read_text(const std::string& query) const;

  index_step step_;
  connection& builder_;
  connection& watcher_;
  migration_waits& waits_;
  std::future<expected<execution>> result_;
};

} // namespace inbox
