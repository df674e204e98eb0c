#pragma once

#include <condition_variable>
#include <memory>
#include <mutex>
#include <optional>
#include <vector>

#include "inbox/actors/lease/protocol.hpp"
#include "inbox/actors/workers/workers.hpp"

namespace inbox {

/// What the actors of a service tell it, and how it drains them. Shared with
/// them, since they may end after it. Any thread.
class service_end {
public:
  void add(actors::supervisor s, std::weak_ptr<actors::workers> handlers);
  /// Drains every queue, those added later too.
  void drain(bool at_once);
  void on_queue_end(std::optional<failure> why);
  /// Something beside the queues cannot go on, and ends the service.
  void stop_by(failure why);

  /// Waits until every queue has ended; with `or_draining` no longer than
  /// until somebody drains. @returns false when `at_most` passed first.
  bool wait(std::optional<duration> at_most, bool or_draining);

  bool is_draining() const {
    const std::lock_guard lock{mutex_};
    return draining_;
  }
  std::optional<failure> stopped_by() const;
  /// Lets go of the queues.
  void forget();

private:
  mutable std::mutex mutex_;
  std::condition_variable changed_;
  std::vector<actors::supervisor> queues_;
  std::vector<std::weak_ptr<actors::workers>> handlers_;
  std::size_t ended_ = 0;
  bool draining_ = false;
  std::optional<failure> stopped_by_;
};

} // namespace inbox
