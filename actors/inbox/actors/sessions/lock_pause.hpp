#pragma once

#include <algorithm>
#include <atomic>

#include "inbox/values/time.hpp"

namespace inbox::actors {

/// No lease can be extended while the whole table is locked, so leases run out
/// although their processes are alive. After such a lock, a queue's claims
/// pause until those processes have had their turn. No I/O; thread-safe.
class lock_pause {
public:
  explicit lock_pause(duration lease) noexcept : lease_{lease} {}

  /// Whether a lock that began after the last write may have outlasted a lease.
  /// Leases are extended when half is left.
  [[nodiscard]] bool may_have_lapsed(instant now) const noexcept {
    return last_write_.load() + lease_ / 3 <= now;
  }

  /// Whether the table was locked when it was last tested.
  [[nodiscard]] bool is_locked() const noexcept { return is_locked_; }
  [[nodiscard]] bool is_paused(instant now) const noexcept {
    return now < until_.load();
  }

  void on_locked() noexcept { is_locked_ = true; }

  /// A blocked extension is repeated each fifth of a lease, or each second.
  void on_free(instant now) noexcept {
    if (!is_locked_.exchange(false) || !may_have_lapsed(now))
      return;
    until_ = now + std::min<duration>(lease_ / 5, 1s) * 3 / 2;
    // The claim that follows must not pause again for a short lock.
    last_write_ = until_.load() + 1s;
  }

  /// A write that has taken a third of a lease has probably waited for a lock.
  /// @param has_waited it is known to have done so.
  void on_write(instant begun, instant ended, bool has_waited) noexcept {
    if (has_waited || ended - begun >= lease_ / 3)
      on_locked();
    on_free(ended);
    last_write_ = std::max(last_write_.load(), ended);
  }

private:
  duration lease_;
  std::atomic<instant> last_write_{instant::min()};
  std::atomic<instant> until_{instant::min()};
  std::atomic<bool> is_locked_{false};
};

} // namespace inbox::actors
