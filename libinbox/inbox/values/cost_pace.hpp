#pragma once

#include <algorithm>
#include <utility>

#include "inbox/values/time.hpp"

namespace inbox {

/// Limits recurring work to a share of the time: the next run waits for a
/// multiple of what the last one cost, and for a minute at most. One slow run
/// between quick ones, which may have waited for a lock, does not count.
class cost_pace {
public:
  explicit cost_pace(int factor) noexcept : factor_{factor} {}

  [[nodiscard]] bool is_due(instant now) const noexcept { return now >= next_; }

  void on_run(instant::duration cost, instant now) noexcept {
    cost_ = std::min(cost, std::exchange(last_, cost));
    next_ = now + std::min<instant::duration>(factor_ * cost_, 1min);
  }

  /// The lower of the last two costs.
  [[nodiscard]] instant::duration cost() const noexcept { return cost_; }

private:
  int factor_;
  instant::duration last_ = instant::duration::max();
  instant::duration cost_{};
  instant next_{};
};

} // namespace inbox
