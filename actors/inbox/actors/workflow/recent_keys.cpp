#include "inbox/actors/workflow/recent_keys.hpp"

#include <algorithm>
#include <vector>

namespace inbox::actors {

namespace {

constexpr auto key_period = 5s;
constexpr auto key_memory = 1min;
constexpr std::size_t most_counted_keys = 100;
/// Beyond this total of a period, one call in 16 is counted for all of them.
constexpr std::uint64_t unsampled_total = 1000;
constexpr std::size_t most_reported_keys = 10;

instant start_of_period(instant now) {
  return now - (now.time_since_epoch() % key_period);
}

} // namespace

void recent_keys::add(const std::string& key, std::uint64_t count,
                      instant now) {
  if (periods_.empty() || periods_.back().start != start_of_period(now))
    periods_.push_back({.start = start_of_period(now)});
  while (now - periods_.front().start > key_memory)
    periods_.pop_front();
  periods_.back().total += count;
  const std::uint64_t weight = periods_.back().total > unsampled_total ? 16 : 1;
  draw_ = (draw_ * 6364136223846793005U) + 1;
  if ((draw_ >> 32U) % weight != 0)
    return;
  auto& counts = periods_.back().counts;
  while (counts.size() >= most_counted_keys && !counts.contains(key)) {
    for (auto& [other, sum] : counts)
      sum -= std::min(sum, weight);
    std::erase_if(counts, [](const auto& one) { return one.second == 0; });
  }
  counts[key] += count * weight;
}

double recent_keys::rate(instant now) const {
  const auto since = start_of_period(now) - key_period;
  std::uint64_t total = 0;
  for (const auto& one : periods_)
    total += one.start >= since ? one.total : 0;
  return static_cast<double>(total)
         / std::chrono::duration<double>{now - since}.count();
}

std::map<std::string, std::uint64_t> recent_keys::busiest(instant now) const {
  using counted = std::pair<std::string, std::uint64_t>;
  std::unordered_map<std::string, std::uint64_t> sums;
  for (const auto& one : periods_)
    if (now - one.start <= key_memory)
      for (const auto& [key, count] : one.counts)
        sums[key] += count;
  std::vector<counted> all(sums.begin(), sums.end());
  std::ranges::sort(all, std::greater{}, &counted::second);
  all.resize(std::min(all.size(), most_reported_keys));
  return {all.begin(), all.end()};
}

} // namespace inbox::actors
