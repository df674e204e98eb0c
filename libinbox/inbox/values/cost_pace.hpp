#pragma once

#include <algorithm>
#include <utility>

#include "inbox/values/time.hpp"

namespace inbox {

/// Limits a sweep, scan or pruning to a share of the time: the next run waits
/// for a multiple of what the last one cost.
///
/// Real cost grows slowly, and a wait for a lock comes suddenly. So one slow
/// run between quick ones does not count, and the pause at most doubles from
/// one run to the next. Callers leave out the network; see `store::cost_meter`.
class cost_pace {
public:
  /// Any pause may grow to this at once.
  static constexpr duration short_pause = 500ms;
  static constexpr duration longest_pause = 1min;

  explicit cost_pace(int factor, duration cap = longest_pause) noexcept
    : factor_{factor}, cap_{cap} {}

  [[nodiscard]] bool is_due(instant now) const noexcept { return now >= next_; }

  void on_run(instant::duration cost, instant now) noexcept {
    cost_ = std::min(cost, std::exchange(last_, cost));
    pause_ = std::min({std::chrono::ceil<duration>(factor_ * cost_),
                       std::max(2 * pause_, short_pause), cap_});
    next_ = now + pause_;
  }

  /// The lower of the last two costs.
  [[nodiscard]] instant::duration cost() const noexcept { return cost_; }
  [[nodiscard]] duration pause() const noexcept { return pause_; }

private:
  int factor_;
  duration cap_;
  instant::duration last_ = instant::duration::max();
  instant::duration cost_{};
  duration pause_{};
  instant next_{};
};

} // namespace inbox
