#include "inbox/sql/contended_jobs.hpp"

#include <map>
#include <mutex>

#include "inbox/sql/writing_trip.hpp"

namespace inbox::sql {

bool may_wait_for_lock(const subscription& queue, lock_waiter waiter) {
  if (!queue.runs_workflows
      || (waiter == lock_waiter::claim
          && queue.description.has_custom(event::claim)))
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
  const auto check = [&read](const auto& jobs, std::vector<settled>& answers) {
    for (std::size_t at = 0; at < answers.size(); ++at)
      if (answers[at].went == settled::how::lost
          && read(
               {.what = event::peek, .id = jobs[at].id, .held = jobs[at].held})
               .value_or(true))
        answers[at].went = settled::how::held;
  };
  check(request.checkpoints, result.checkpoints);
  if (!request.statements->description().has_custom(event::extend))
    check(request.extensions, result.extensions);
  if (!request.statements->of().runs_workflows)
    return result;
  check(request.settlements, result.settlements);
  for (auto& end : result.settlements)
    if (end.went == settled::how::held) {
      end.went = settled::how::failed;
      end.why = failure{errc::busy, "another transaction locks the job"};
    }
  return result;
}

} // namespace inbox::sql
