#pragma once

#include <algorithm>
#include <optional>
#include <utility>

#include "inbox/actors/random.hpp"
#include "inbox/values/time.hpp"

namespace inbox::actors {

/// How soon a queue claims the jobs that were announced. Every process hears of
/// a job, and one of them gets it (B44). The one that got the last job claims
/// at once. One that found nothing pauses, for longer the more often that
/// happens, and then claims once for all that was announced meanwhile. Kept by
/// the claimer alone.
class wake_delay {
public:
  static constexpr duration first = 1ms;
  static constexpr duration longest = 150ms;
  /// An announcement may arrive so long after a claim has taken its job.
  static constexpr duration lag = 5ms;

  /// @returns how long to wait with the claim; nothing when one is due already.
  std::optional<duration> on_announced(instant now) {
    if (std::exchange(is_due_, true))
      return std::nullopt;
    announced_at_ = now;
    if (!missed_at_)
      return duration::zero();
    const auto pause = range_ * (2 + random_part()) / 3;
    // After its pause, it still lets the others go first.
    return std::chrono::ceil<duration>(
      std::max<decltype(pause)>(pause - (now - *missed_at_), pause / 16));
  }

  void on_look() noexcept {
    is_due_ = false;
    was_told_ = true;
  }

  /// Any claim of the queue came back. One lucky claim ends the pause, but only
  /// halves the next one, so that few processes compete for each job.
  void on_claimed(bool found, instant now) noexcept {
    const bool was_told = std::exchange(was_told_, false);
    if (found) {
      range_ /= 2;
      found_at_ = now;
      missed_at_.reset();
    } else if (was_told && announced_at_ - lag > found_at_) {
      range_ = std::clamp(4 * range_, first, longest);
      missed_at_ = now;
    }
  }

private:
  duration range_{};      ///< of the pause
  bool is_due_ = false;   ///< a claim
  bool was_told_ = false; ///< by an announcement, to claim
  instant announced_at_{};
  instant found_at_ = instant::min();
  std::optional<instant> missed_at_; ///< Nothing was found since.
};

} // namespace inbox::actors
