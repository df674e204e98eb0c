#include "inbox/decisions/lease_book.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace inbox {

void lease_book::hold(delivery_number d, value id, token held, instant since) {
  newest_ = std::max(newest_, d);
  held_.insert_or_assign(d, entry{.id = std::move(id),
                                  .held = held,
                                  .due = since + lease_ / 2,
                                  .expires = since + lease_,
                                  .waiting = std::nullopt});
}

void lease_book::hold_again(delivery_number d, value id, token held,
                            instant now) {
  hold(d, std::move(id), held, now);
  auto& e = held_.at(d);
  e.due = now + lease_ / 20;
  e.expires = instant::max();
}

void lease_book::keep_until(instant until) noexcept {
  for (auto& [number, e] : held_)
    if (!e.lost)
      e.expires = std::max(e.expires, until);
}

std::vector<extension> lease_book::take_due(instant now, std::size_t most) {
  using place = held_rows::iterator;
  std::vector<place> due;
  bool is_lapsed_due = false;
  bool is_other_due = false;
  for (auto at = held_.begin(); at != held_.end(); ++at) {
    const auto& e = at->second;
    if (e.extending || e.lost || e.is_ended(now) || e.due > now + lease_ / 20)
      continue;
    (has_lapsed(e, now) ? is_lapsed_due : is_other_due) |= e.due <= now;
    due.push_back(at);
  }
  if (!is_lapsed_due && !is_other_due)
    return {};
  const bool have_lapsed = is_lapsed_due && !(is_other_due && took_lapsed_);
  took_lapsed_ = have_lapsed;
  std::erase_if(
    due, [&](place at) { return has_lapsed(at->second, now) != have_lapsed; });
  // Now and then each is tried alone, since some may be free again.
  expects_failure_ = have_lapsed && ++lapsed_rounds_ % 8 != 0;
  // The nearest to its expiry first: a chunk that is cut off must not be the
  // one that was waiting longest (B18).
  std::sort(due.begin(), due.end(), [](place a, place b) {
    return std::tuple{a->second.expires, a->second.due, a->first}
           < std::tuple{b->second.expires, b->second.due, b->first};
  });
  due.resize(std::min(due.size(), most));
  std::vector<extension> taken;
  taken.reserve(due.size());
  for (const auto at : due) {
    at->second.extending = true;
    taken.push_back({at->first, at->second.id, at->second.held});
  }
  return taken;
}

/// Whether extensions have been blocked until the stored lease ran out.
bool lease_book::has_lapsed(const entry& e, instant now) const {
  return e.blocked_since && now - *e.blocked_since >= lease_ / 2;
}

bool lease_book::is_held(delivery_number d, instant now) const {
  const auto at = held_.find(d);
  return at != held_.end() && !at->second.is_ended(now);
}

std::optional<checkpoint> lease_book::take_fence(delivery_number d) {
  auto& e = held_.at(d);
  if (std::exchange(e.extending, true))
    return std::nullopt;
  e.is_fence = true;
  return checkpoint{d, e.id, e.held, nullptr};
}

std::optional<instant> lease_book::next_due() const noexcept {
  std::optional<instant> next;
  for (const auto& [number, e] : held_) {
    if (e.lost)
      continue;
    const auto at = e.extending ? e.expires : std::min(e.due, e.expires);
    if (at == instant::max())
      continue;
    next = next ? std::min(*next, at) : at;
  }
  return next;
}

std::vector<settlement>
lease_book::on_extended(const std::vector<settled>& results, instant since,
                        instant now) {
  std::vector<settlement> waited;
  for (const auto& result : results) {
    const auto at = held_.find(result.delivery);
    if (at == held_.end() || !at->second.extending)
      continue;
    auto& e = at->second;
    note(e, result, since, now);
    if (!e.waiting)
      continue;
    e.waiting->held = e.held;
    waited.push_back(std::move(*e.waiting));
    held_.erase(at);
  }
  return waited;
}

void lease_book::note(entry& e, const settled& result, instant since,
                      instant now) {
  e.extending = false;
  if (std::exchange(e.is_fence, false) && result.went != settled::how::lost)
    return;
  switch (result.went) {
    case settled::how::done:
      e.held = result.now_held.value_or(e.held);
      e.blocked_since.reset();
      e.due = since + lease_ / 2;
      e.expires = std::max(e.expires, since + lease_);
      break;
    case settled::how::lost:
      e.taken_over = true;
      e.due = now;
      break;
    case settled::how::held:
      // No claim can take a row that cannot be written, and afterwards other
      // processes heed this one's report of it for a lease.
      e.expires = std::max(e.expires, since + lease_ * 3 / 4);
      e.due = now + pause_while_blocked(e, since, now);
      break;
    default:
      // An unknown outcome is tried again too: written after all, the row
      // holds another token, the next try says lost and the row comes back.
      e.due = now
              + (result.why && result.why->code() == errc::busy
                   ? pause_while_blocked(e, since, now)
                   : lease_ / 10);
  }
}

/// Most locks are brief, so the first tries follow each other closely, unless
/// they take long.
duration lease_book::pause_while_blocked(entry& e, instant since,
                                         instant now) const {
  e.blocked_since = e.blocked_since.value_or(now);
  const auto pause = std::chrono::ceil<duration>(
    std::max(now - *e.blocked_since, 3 * (now - since)));
  return std::min(std::clamp<duration>(pause, 20ms, 1s), lease_ / 5);
}

std::optional<settlement> lease_book::finish(settlement&& end) {
  const auto at = held_.find(end.delivery);
  if (at == held_.end())
    return end;
  if (at->second.extending) {
    at->second.waiting = std::move(end);
    return std::nullopt;
  }
  end.held = at->second.held;
  held_.erase(at);
  return end;
}

std::vector<delivery_number> lease_book::take_lost(instant now) {
  std::vector<delivery_number> lost;
  for (auto& [number, e] : held_)
    if (!e.lost && e.is_ended(now)) {
      e.lost = true;
      lost.push_back(number);
    }
  std::sort(lost.begin(), lost.end());
  return lost;
}

} // namespace inbox
