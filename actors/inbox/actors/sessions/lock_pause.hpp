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

  /// A queue that has not written for a while may have missed a lock. Until the
  /// holders have had their turn, it spares leases that ended this long ago or
  /// later.
  [[nodiscard]] duration lease_grace(instant now) const noexcept {
    return now < spares_until_.load()
             ? std::chrono::ceil<duration>(now - spares_from_.load())
             : duration::zero();
  }

  void on_locked() noexcept { is_locked_ = true; }

  void on_free(instant now) noexcept {
    if (!is_locked_.exchange(false) || !may_have_lapsed(now))
      return;
    until_ = now + time_to_extend();
    // The claim that follows must not pause again for a short lock.
    last_write_ = until_.load() + 1s;
  }

  /// A write that has taken a third of a lease has probably waited for a lock.
  /// @param has_waited it is known to have done so.
  void on_write(instant begun, instant ended, bool has_waited) noexcept {
    if (has_waited || ended - begun >= lease_ / 3)
      on_locked();
    on_free(ended);
    const auto previous = last_write_.load();
    if (previous != instant::min() && previous + lease_ / 3 <= ended) {
      spares_from_ = previous + lease_ / 3;
      spares_until_ = ended + time_to_extend();
    }
    last_write_ = std::max(previous, ended);
  }

private:
  /// A blocked extension is repeated each fifth of a lease, or each second.
  [[nodiscard]] duration time_to_extend() const noexcept {
    return std::min<duration>(lease_ / 5, 1s) * 3 / 2;
  }

  duration lease_;
  std::atomic<instant> last_write_{instant::min()};
  std::atomic<instant> until_{instant::min()};
  std::atomic<instant> spares_from_{};
  std::atomic<instant> spares_until_{instant::min()};
  std::atomic<bool> is_locked_{false};
};

} // namespace inbox::actors
