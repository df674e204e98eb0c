#include "inbox/sql/contended_jobs.hpp"

#include <map>
#include <mutex>

#include "inbox/sql/writing_trip.hpp"

namespace inbox::sql {

bool may_wait_for_lock(const subscription& queue, lock_waiter waiter) {
  if (waiter == lock_waiter::claim
      && (!queue.runs_workflows || queue.description.has_custom(event::claim)))
    return false;
  static std::mutex mutex;
  // Never destroyed, because a service may outlive other static objects.
  static auto& pauses
    = *new std::map<std::pair<const subscription*, lock_waiter>, instant>;
  const auto now = instant::clock::now();
  const std::lock_guard lock{mutex};
  std::erase_if(pauses,
                [now](const auto& pause) { return pause.second < now; });
  return pauses.try_emplace({&queue, waiter}, now + 250ms).second;
}

std::string without_clause(std::string text, std::string_view clause) {
  for (auto at = text.find(clause); at < text.size();
       at = text.find(clause, at))
    text.erase(at, clause.size());
  return text;
}

trip_result with_skipped_rows(
  const trip& request, trip_result result,
  const std::function<expected<bool>(const settlement&)>& read) {
  using how = settled::how;
  bool can_read = true;
  const auto is_held = [&](const auto& job, bool if_unknown) {
    if (!can_read)
      return if_unknown;
    const auto found = read(
      {.what = event::peek, .id = job.id, .held = job.held});
    can_read = found.has_value();
    return found.value_or(if_unknown);
  };
  for (std::size_t at = 0; at < result.checkpoints.size(); ++at)
    if (auto& step = result.checkpoints[at];
        step.went == how::lost && is_held(request.checkpoints[at], true))
      step.went = how::held;
  const bool is_custom = request.statements->description().has_custom(
    event::extend);
  for (std::size_t at = 0; at < result.extensions.size(); ++at) {
    auto& lease = result.extensions[at];
    const bool may_be_skipped = lease.went == how::lost && !is_custom;
    const bool is_blocked = request.locks != lock_rule::wait
                            && lease.went == how::failed
                            && (lease.why->code() == errc::busy
                                || lease.why->is_refusal());
    if ((may_be_skipped || is_blocked)
        && is_held(request.extensions[at], may_be_skipped))
      lease.went = how::held;
  }
  for (std::size_t at = 0; at < result.settlements.size(); ++at)
    if (auto& end = result.settlements[at];
        end.went == how::lost && skips_locked(request, request.settlements[at])
        && is_held(request.settlements[at], true))
      end = {.delivery = end.delivery,
             .went = how::failed,
             .why = failure{errc::busy, "another transaction locks the job"},
             .was_skipped = true};
  return result;
}

} // namespace inbox::sql
