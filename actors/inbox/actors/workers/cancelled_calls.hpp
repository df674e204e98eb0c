#pragma once

#include <atomic>
#include <mutex>
#include <set>

#include "inbox/actors/workers/call_ends.hpp"
#include "inbox/actors/workers/cancel_requests.hpp"

namespace inbox::actors {

/// Calls whose rows were cancelled. Such a row does not come back, whatever its
/// handler answers, and also where the handler cannot be told to end, as that
/// of a batch. Any thread.
class cancelled_calls {
public:
  /// @returns false when it was told of before.
  bool add(delivery_number d) {
    const std::lock_guard lock{mutex_};
    const bool is_new = all_.insert(d).second;
    count_ = all_.size();
    return is_new;
  }

  /// It had ended before it was told of.
  void forget(delivery_number d) {
    const std::lock_guard lock{mutex_};
    all_.erase(d);
    count_ = all_.size();
  }

  /// A call has ended. @returns why it had been asked to.
  stop_reason take_reason(const call_end& of) {
    if (count_ == 0) // as it is nearly always
      return of.asked;
    const std::lock_guard lock{mutex_};
    const bool is_cancelled = all_.erase(of.delivery) > 0;
    count_ = all_.size();
    return is_cancelled ? stop_reason::cancelled : of.asked;
  }

  /// Cancelled jobs that must not start.
  cancel_requests& requests() noexcept { return requests_; }

private:
  cancel_requests requests_;
  std::atomic<std::size_t> count_{0};
  std::mutex mutex_;
  std::set<delivery_number> all_;
};

} // namespace inbox::actors
