// Finds the keys with the largest backlog and the longest wait.

#include <algorithm>
#include <map>
#include <set>

#include "inbox/admin/call.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/table/detail/cells.hpp"

namespace inbox {

namespace {

constexpr std::ptrdiff_t keys_per_ranking = 5;

/// Sums up rows of `store::sample_jobs`.
std::vector<key_backlog> backlogs_of(const std::vector<row>& jobs,
                                     time_point now) {
  std::map<std::optional<std::string>, key_backlog> by_key;
  std::set<std::string> counted;
  for (const auto& job : jobs) {
    const auto time = [&job](std::size_t column) {
      return time_in(job.at(column));
    };
    if (time(2) > now || time(4) > now
        || !counted.insert(id_text(job.at(0))).second)
      continue;
    const auto key = job.at(1).is_null() ? std::nullopt
                                         : std::optional{id_text(job.at(1))};
    auto& backlog = by_key[key];
    const auto since = std::max(time(2).value_or(time(3).value_or(now)),
                                time_point{});
    backlog.key = key;
    ++backlog.ready;
    backlog.oldest_ready_seconds = std::max(
      backlog.oldest_ready_seconds,
      std::chrono::duration<double>{now - since}.count());
  }
  std::vector<key_backlog> all;
  if (by_key.size() > by_key.count(std::nullopt))
    for (auto& [key, backlog] : by_key)
      all.push_back(std::move(backlog));
  return all;
}

std::vector<key_backlog> worst_backlogs(std::vector<key_backlog> all) {
  std::ranges::stable_sort(all, std::greater{},
                           &key_backlog::oldest_ready_seconds);
  std::set<std::optional<std::string>> oldest;
  for (std::ptrdiff_t at = 0; at < std::min(keys_per_ranking, std::ssize(all));
       ++at)
    oldest.insert(all[static_cast<std::size_t>(at)].key);
  std::ranges::stable_sort(all, std::greater{}, &key_backlog::ready);
  std::vector<key_backlog> worst;
  for (auto& backlog : all)
    if (std::ssize(worst) < keys_per_ranking || oldest.contains(backlog.key))
      worst.push_back(std::move(backlog));
  return worst;
}

} // namespace

expected<key_report> admin::top_keys(const subscription& queue) {
  if (!queue.description.has(column_role::partition_key))
    return key_report{};
  return run(queue, [](const detail::admin_call& call) {
    return store::sample_jobs(call.tables(), key_report::sample_size)
      .transform([](const std::vector<row>& jobs) {
        return key_report{.keys = worst_backlogs(backlogs_of(jobs, host_now())),
                          .is_sampled = jobs.size() >= key_report::sample_size};
      });
  });
}

} // namespace inbox
