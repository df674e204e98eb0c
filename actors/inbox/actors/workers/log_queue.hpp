#pragma once

#include <memory>

#include "inbox/values/log.hpp"

namespace inbox::actors {

/// Calls log sinks on a thread of its own, in the order the entries were
/// logged. A sink that blocks or throws therefore stalls no actor and no
/// handler. Thread-safe.
class log_queue {
public:
  /// Entries that may wait for a slow sink. Further ones are dropped, and the
  /// sink is later told how many.
  static constexpr std::size_t capacity = 50'000;

  log_queue();
  /// Flushes. After that no further call of a sink begins.
  ~log_queue();
  log_queue(const log_queue&) = delete;
  log_queue& operator=(const log_queue&) = delete;

  /// A sink that passes entries to `target` through this queue, and may outlive
  /// it. An empty `target` means stderr.
  log_sink wrap(log_sink target) const;

  /// Waits, for a few seconds at most, until the sinks have received everything
  /// that was logged so far.
  void flush() const;

  /// Flushes every queue of this process.
  static void flush_all();

private:
  class state;
  std::shared_ptr<state> state_;
};

} // namespace inbox::actors
