#pragma once

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "inbox/values/time.hpp"

namespace inbox::store {

/// The notifications of one table that are sent later, together and by one
/// connection at a time. Not thread-safe.
class notify_backlog {
public:
  using groups = std::set<std::string>;

  /// @param interval the minimum time between two notifications.
  explicit notify_backlog(duration interval) : interval_{interval} {}

  /// @returns whether the caller may send its own notification now.
  [[nodiscard]] bool try_direct(instant now) {
    if (is_scheduled_ || now < next_)
      return false;
    next_ = now + interval_;
    return true;
  }

  /// @returns when to call `take`; nothing if a call is scheduled already.
  [[nodiscard]] std::optional<duration> add(const groups& more, instant now) {
    waiting_.insert(more.begin(), more.end());
    if (std::exchange(is_scheduled_, true))
      return std::nullopt;
    return std::chrono::ceil<duration>(std::max(next_, now) - now);
  }

  /// The groups to notify now. A call of `finish` follows.
  [[nodiscard]] groups take(instant now) {
    next_ = now + interval_;
    return std::exchange(waiting_, {});
  }

  /// Rests for as long as the notification took, so that waits for the server's
  /// lock leave the connection to other work half of the time.
  /// @returns when to call `take` again; nothing if no group waits.
  [[nodiscard]] std::optional<duration> finish(instant now) {
    is_scheduled_ = !waiting_.empty();
    if (!is_scheduled_)
      return std::nullopt;
    const auto taken_at = next_ - interval_;
    return std::chrono::ceil<duration>(std::max(next_ - now, now - taken_at));
  }

  [[nodiscard]] bool is_scheduled() const noexcept { return is_scheduled_; }

private:
  duration interval_;
  instant next_{};
  groups waiting_;
  bool is_scheduled_ = false;
};

} // namespace inbox::store
