#include "inbox/actors/workers/call_timeouts.hpp"

#include <algorithm>

namespace inbox::actors {

std::optional<duration> call_timeouts::watch() {
  if (limit_ == duration::zero() || std::exchange(watching_, true))
    return std::nullopt;
  return std::clamp(limit_ / 10, duration{10ms}, duration{1s});
}

std::optional<duration> call_timeouts::look(workers& all, instant now) {
  watching_ = false;
  const auto before = overdue_.size();
  if (before > 0) {
    const auto earlier = std::exchange(overdue_, {});
    for (const auto& job : all.running_jobs())
      if (earlier.contains(job->number()))
        overdue_.emplace(job->number(), job);
  }
  const bool ended = overdue_.size() < before;
  for (const auto& d : all.stop_older(now - limit_, stop_reason::timed_out))
    if (overdue_.emplace(d->number(), d).second)
      log_.overdue(*d);
  if (ended || !overdue_.empty())
    count();
  const bool all_stuck = !overdue_.empty() && all.is_busy()
                         && overdue_.size() >= all.running_jobs().size();
  if (all_stuck != stands_still_ && (all_stuck || ended))
    log_.stands_still(stands_still_ = all_stuck);
  return all.is_idle() ? std::nullopt : watch();
}

void call_timeouts::on_end(delivery_number d) {
  if (overdue_.empty() || overdue_.erase(d) == 0)
    return;
  count();
  if (std::exchange(stands_still_, false))
    log_.stands_still(false);
}

void call_timeouts::forget() {
  overdue_.clear();
  count();
}

void call_timeouts::count() {
  counters_->set<&queue_snapshot::overdue>(overdue_.size());
}

} // namespace inbox::actors
