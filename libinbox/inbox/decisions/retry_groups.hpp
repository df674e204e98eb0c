#pragma once

#include <algorithm>
#include <deque>
#include <optional>
#include <vector>

#include "inbox/table/policy.hpp"

namespace inbox {

/// The pause before a write that has met a lock is tried again.
inline constexpr backoff lock_backoff{
  .first = 5ms, .factor = 2.0, .cap = 200ms, .jitter = 0};
/// The pause before a write that the database has rejected is tried again.
inline constexpr backoff rejection_backoff{
  .first = 1s, .factor = 2.0, .cap = 5s, .jitter = 0};

/// Writes that were set aside, because a shared statement has failed for one of
/// them. A group that fails is halved until the cause is alone, and only that
/// is delayed. The owner writes one group at a time. No I/O; not thread-safe.
template <class Item>
class retry_groups {
public:
  struct group {
    std::vector<Item> items;
    std::uint32_t failures = 0; ///< that led to a pause
  };

  /// The group has failed, and it is not known which item has caused that.
  void isolate(group failed, const backoff& pause, instant now) {
    auto& items = failed.items;
    if (items.size() < 2)
      return postpone(std::move(failed), pause, now);
    const auto middle = items.begin() + (std::ssize(items) / 2);
    size_ += items.size();
    halves_.push_back({.items = {items.begin(), middle}});
    halves_.push_back({.items = {middle, items.end()}});
  }

  /// Each item has failed by itself. They are tried together after a pause.
  void postpone(group failed, const backoff& pause, instant now) {
    if (failed.items.empty())
      return;
    // Writes that keep failing use at most a quarter of a connection's time.
    if (failed.failures > 0)
      rests_until_ = now
                     + std::min<instant::duration>(3 * (now - taken_at_), 1s);
    const auto due = now + pause.delay(++failed.failures, 0);
    size_ += failed.items.size();
    postponed_.push_back({.writes = std::move(failed), .due = due});
  }

  /// The group to write now. Those that have failed least often come first.
  std::optional<group> take(instant now) {
    std::optional<group> next;
    if (!halves_.empty()) {
      next = std::move(halves_.front());
      halves_.pop_front();
    } else if (next_due().value_or(instant::max()) <= now) {
      const auto first = std::ranges::min_element(
        postponed_, {}, [&](const delayed& one) {
          return std::tuple{due_of(one) > now, one.writes.failures > 2,
                            one.due};
        });
      next = std::move(first->writes);
      postponed_.erase(first);
    }
    if (next) {
      size_ -= next->items.size();
      taken_at_ = now;
    }
    return next;
  }

  /// When `take` has a group; nothing if there is none.
  [[nodiscard]] std::optional<instant> next_due() const {
    if (!halves_.empty())
      return instant{};
    std::optional<instant> first;
    for (const auto& one : postponed_)
      first = std::min(first.value_or(instant::max()), due_of(one));
    return first;
  }

  /// Whether the next group may have items that are not at fault.
  [[nodiscard]] bool is_isolating() const noexcept { return !halves_.empty(); }

  /// Makes all groups due.
  void hurry() noexcept {
    rests_until_ = {};
    for (auto& one : postponed_)
      one.due = {};
  }

  /// The number of items.
  [[nodiscard]] std::size_t size() const noexcept { return size_; }

private:
  struct delayed {
    group writes;
    instant due;
  };

  [[nodiscard]] instant due_of(const delayed& one) const noexcept {
    return one.writes.failures > 2 ? std::max(one.due, rests_until_) : one.due;
  }

  std::deque<group> halves_;
  std::vector<delayed> postponed_;
  std::size_t size_ = 0;
  instant taken_at_{};
  instant rests_until_{};
};

} // namespace inbox
