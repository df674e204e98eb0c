#pragma once

#include <functional>
#include <memory>

#include "inbox/values/error.hpp"
#include "inbox/values/time.hpp"

namespace inbox::actors {

/// Runs tasks that contain user code, one at a time and in order, so that no
/// actor waits for that code. The thread starts with the first task.
/// Thread-safe.
class task_thread {
public:
  /// Must not throw.
  using task = std::function<void()>;

  task_thread();
  /// Does not wait: tasks that are left still run.
  ~task_thread();
  task_thread(const task_thread&) = delete;
  task_thread& operator=(const task_thread&) = delete;

  /// Queues a task. Never blocks.
  /// @returns why no thread could be started. The task stays queued, and the
  ///          next call tries again.
  expected<void> post(task work);

  /// The number of tasks that have not finished.
  std::size_t pending() const;

  /// Waits for the tasks that were posted so far. Gives up after `at_most`, or
  /// earlier once the current task has run for that long.
  /// @returns whether they finished; false when called from a task.
  bool flush(duration at_most) const;

  /// Flushes, and lets the thread end as soon as it has nothing to do.
  bool close(duration at_most);

private:
  struct state;
  std::shared_ptr<state> state_; ///< shared with the thread
};

} // namespace inbox::actors
