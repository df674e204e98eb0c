#include "inbox/decisions/return_times.hpp"

#include <algorithm>
#include <iterator>

namespace inbox {

namespace {

constexpr duration least_apart = 50ms;

/// Nothing is known of rows that run in other processes alone.
constexpr duration longest_guess = 10s;

/// A key rests once nobody has waited for that long.
constexpr duration rest_after = 1min;

} // namespace

duration return_times::wait_of(const std::string& key, instant now,
                               instant earliest) {
  auto& l = line_of(key, now);
  const auto due = l.places.upper_bound(now);
  l.back += static_cast<std::size_t>(std::distance(l.places.begin(), due));
  l.places.erase(l.places.begin(), due);
  // Who had a place waits for the next permit, and not behind all the others.
  const bool is_back = l.back > 0;
  l.back -= is_back ? 1 : 0;
  auto& place = is_back ? l.last_again : l.last;
  place = std::max(earliest,
                   std::max({place, l.last_again, now}) + apart(l, now));
  l.places.insert(place);
  return std::chrono::ceil<duration>(place - now);
}

void return_times::on_run(const std::string& key, duration took) {
  if (const auto at = lines_.find(key); at != lines_.end()) {
    auto& run = at->second.run;
    run = run ? (*run * 3 + took) / 4 : took;
  }
}

return_times::line& return_times::line_of(const std::string& key, instant now) {
  if (lines_.size() >= tidy_at_) {
    std::erase_if(lines_, [now](const auto& entry) {
      return *entry.second.places.rbegin() < now - rest_after;
    });
    tidy_at_ = std::max<std::size_t>(64, lines_.size() * 2);
  }
  const auto [at, is_new] = lines_.try_emplace(key);
  if (is_new)
    at->second.since = now;
  return at->second;
}

/// While no row of the key has ended here, they run at least as long as the
/// first one has waited.
duration return_times::apart(const line& l, instant now) const {
  const auto waited = std::min(
    std::chrono::duration_cast<duration>(now - l.since), longest_guess);
  const auto kept = limit_.kept > duration::zero() ? limit_.kept
                                                   : l.run.value_or(waited);
  const bool is_known = limit_.kept > duration::zero() || l.run;
  const auto interval = std::max(kept / limit_.permits,
                                 is_known ? duration{1ms} : least_apart);
  return std::clamp(least_apart, interval / 4, interval);
}

} // namespace inbox
