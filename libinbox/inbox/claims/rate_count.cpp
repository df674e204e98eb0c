#include "inbox/claims/rate_count.hpp"

#include <algorithm>

namespace inbox::claims {

namespace {

/// A permit that was free for longer had no job, and has nothing to catch up.
constexpr duration longest_lateness = 1s;

/// Takes up to `jobs` permits. @returns when each of them comes free.
std::vector<instant> take_permits(std::vector<instant>& free_at,
                                  const rate_rule& rule, std::uint32_t jobs,
                                  instant now) {
  now = std::chrono::ceil<duration>(now); // as the database stores it
  std::erase_if(free_at,
                [now](instant free) { return free < now - longest_lateness; });
  std::vector<instant> starts;
  while (starts.size() < jobs) {
    auto first = std::ranges::min_element(free_at);
    if (first == free_at.end() || *first > now) {
      if (free_at.size() >= rule.permits)
        break;
      first = free_at.insert(free_at.end(), now);
    }
    *first = std::max<instant>(*first, now - rule.catch_up) + rule.kept;
    starts.push_back(*first);
  }
  return starts;
}

} // namespace

std::vector<instant> rate_count::without_unused(const rate_rule& rule,
                                                instant now) const {
  auto free_at = state_.free_at;
  for (const auto start : unused_)
    if (const auto ours = std::ranges::find(free_at, start);
        ours != free_at.end() && start > now)
      *ours -= rule.kept;
  // A higher limit may have left more permits. The latest ones count.
  std::ranges::sort(free_at, std::greater{});
  free_at.resize(std::min<std::size_t>(free_at.size(), rule.permits));
  return free_at;
}

std::uint32_t rate_count::room(const rate_rule& rule, instant now) const {
  auto free_at = without_unused(rule, now);
  return static_cast<std::uint32_t>(
    take_permits(free_at, rule, UINT32_MAX, now).size());
}

instant rate_count::next_free(const rate_rule& rule, instant now) const {
  if (state_.free_at.size() < rule.permits)
    return now;
  return std::max(now, without_unused(rule, now).back());
}

instant rate_count::idle_at() const noexcept {
  return state_.free_at.empty()
           ? instant{}
           : std::ranges::max(state_.free_at) + longest_lateness;
}

rate_state rate_count::propose(const rate_rule& rule, std::uint32_t jobs,
                               instant now, duration longer) {
  rate_state next{.stamp = state_.stamp, .free_at = without_unused(rule, now)};
  auto slower = rule;
  slower.kept += longer;
  proposed_ = take_permits(next.free_at, slower, jobs, now);
  deadline_ = {};
  return next;
}

void rate_count::on_stored(rate_state state, instant deadline) {
  state_ = std::move(state);
  unused_ = std::exchange(proposed_, {});
  std::ranges::reverse(unused_);
  deadline_ = deadline;
}

instant rate_count::take_start() {
  const auto start = unused_.back();
  unused_.pop_back();
  return start;
}

/// It may be older than the other starts, so all are counted anew.
void rate_count::give_back(instant start) {
  unused_.push_back(start);
  deadline_ = {};
}

} // namespace inbox::claims
