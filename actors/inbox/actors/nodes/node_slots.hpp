#pragma once

#include <algorithm>
#include <condition_variable>
#include <set>
#include <stop_token>
#include <utility>

#include "inbox/actors/workers/call_ends.hpp"

namespace inbox::actors {

/// Limits the jobs that a node runs at once. Each service may send as many jobs
/// as the node has slots, so all connections share one of these. Thread-safe.
class node_slots {
public:
  explicit node_slots(std::size_t count) : free_{count} {}

  /// Waits for one slot. @returns false if `stop` comes first.
  bool take(const std::stop_token& stop) {
    std::unique_lock lock{mutex_};
    if (!freed_.wait(lock, stop, [this] { return free_ > 0; }))
      return false;
    --free_;
    return true;
  }

  /// Takes up to `wanted` slots without waiting, and returns their number.
  /// @param waiter is nudged by the next `release` if it gets fewer.
  std::size_t try_take(std::size_t wanted,
                       const std::shared_ptr<call_ends>& waiter) {
    const std::lock_guard lock{mutex_};
    const auto taken = std::min(wanted, free_);
    free_ -= taken;
    if (taken < wanted)
      waiters_.insert(waiter);
    return taken;
  }

  void release(std::size_t count) {
    std::unique_lock lock{mutex_};
    free_ += count;
    const auto waiters = std::exchange(waiters_, {});
    lock.unlock();
    freed_.notify_all();
    std::vector<call_end> none;
    for (const auto& waiter : waiters)
      waiter->put(none, 0);
  }

private:
  std::mutex mutex_;
  std::condition_variable_any freed_;
  std::size_t free_;
  std::set<std::shared_ptr<call_ends>> waiters_;
};

/// The answer for a job that was stopped while it waited for a slot.
inline handled stopped_before_start() {
  return refuse(errc::interrupted, "the job was returned before it started");
}

} // namespace inbox::actors
