#pragma once

#include <algorithm>

#include "inbox/actors/random.hpp"
#include "inbox/values/time.hpp"

namespace inbox::actors {

/// When a queue looks again after a wake, where a claim may have passed over
/// the new row (`dialect::claims_pass_over_free_rows`): once in any case, and
/// after longer and longer waits while no claim finds a row. Kept by the
/// claimer alone.
class later_looks {
public:
  /// @param first the wait before the first of them; zero: there are none.
  explicit later_looks(duration first = {}) noexcept : first_{first} {}

  /// @param claims so many have begun; they may not see the row.
  void on_wake(std::uint64_t claims) noexcept {
    before_ = claims;
    wait_ = first_;
    has_found_ = false;
  }

  void on_claimed(std::uint64_t claim, bool found) noexcept {
    has_found_ = has_found_ || (found && claim > before_);
  }

  /// The wait has passed.
  void on_timer() noexcept {
    wait_ = has_found_ || wait_ > 1h ? duration::zero() : 4 * wait_;
  }

  /// The wait for the next poll, or a shorter one. Chance adds up to a half, so
  /// that queues which were woken together do not meet again.
  duration shorten(duration poll) const {
    if (wait_ == duration::zero())
      return poll;
    return std::min(poll, std::chrono::duration_cast<duration>(
                            wait_ * (1 + random_part() / 2)));
  }

private:
  duration first_;
  duration wait_{};          ///< zero: no look is owed
  std::uint64_t before_ = 0; ///< the last claim before the wake
  bool has_found_ = false;   ///< since the wake
};

} // namespace inbox::actors
