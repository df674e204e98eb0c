#pragma once

#include <algorithm>
#include <optional>
#include <utility>

#include "inbox/actors/random.hpp"
#include "inbox/values/time.hpp"

namespace inbox::actors {

/// How soon a queue looks for rows that were announced. Everybody who listens
/// hears of a row and one of them gets it (B44). Who keeps finding nothing lets
/// the others go first, and looks once for all that is announced meanwhile; who
/// found something looks at once. Kept by the claimer alone.
class wake_delay {
public:
  static constexpr duration first = 1ms;
  static constexpr duration longest = 100ms;

  /// @returns how long to wait with the look; nothing when one is due already.
  std::optional<duration> on_announced() {
    if (std::exchange(is_due_, true))
      return std::nullopt;
    return std::chrono::duration_cast<duration>(range_ * random_part());
  }

  void on_look() noexcept {
    is_due_ = false;
    was_told_ = true;
  }

  /// Any claim of the queue came back. One that finds nothing after an
  /// announcement is no bad sign yet: a claim before may have had the row.
  void on_claimed(bool found) noexcept {
    const bool was_told = std::exchange(was_told_, false);
    if (found) {
      range_ = duration::zero();
      is_lucky_ = true;
    } else if (was_told && !std::exchange(is_lucky_, false)) {
      range_ = std::clamp(4 * range_, first, longest);
    }
  }

private:
  duration range_{};
  bool is_due_ = false;   ///< a look
  bool was_told_ = false; ///< by an announcement, to look
  bool is_lucky_ = true;  ///< found rows since the last look for nothing
};

} // namespace inbox::actors
