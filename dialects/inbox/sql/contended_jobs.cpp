#include "inbox/sql/contended_jobs.hpp"

#include <map>
#include <mutex>

#include "inbox/sql/writing_trip.hpp"

namespace inbox::sql {

namespace {

/// Whether an extension may have been skipped, or was blocked or rejected.
bool may_still_be_held(const trip& request, const settled& extension) {
  if (extension.went == settled::how::lost)
    return !request.statements->description().has_custom(event::extend);
  return request.locks != lock_rule::wait
         && extension.went == settled::how::failed
         && (extension.why->code() == errc::busy
             || extension.why->is_refusal());
}

} // namespace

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

trip_result with_skipped_rows(const trip& request, trip_result result,
                              const rows_writer& read) {
  using how = settled::how;
  std::vector<settlement> jobs;
  std::vector<settled*> answers;
  const auto ask = [&](const auto& job, settled& answer) {
    jobs.push_back({.what = event::peek, .id = job.id, .held = job.held});
    answers.push_back(&answer);
  };
  for (std::size_t at = 0; at < result.settlements.size(); ++at)
    if (result.settlements[at].went == how::lost
        && skips_locked(request, request.settlements[at]))
      ask(request.settlements[at], result.settlements[at]);
  const auto outcomes = jobs.size();
  for (std::size_t at = 0; at < result.checkpoints.size(); ++at)
    if (result.checkpoints[at].went == how::lost)
      ask(request.checkpoints[at], result.checkpoints[at]);
  for (std::size_t at = 0; at < result.extensions.size(); ++at)
    if (may_still_be_held(request, result.extensions[at]))
      ask(request.extensions[at], result.extensions[at]);
  if (jobs.empty())
    return result;
  const auto held = read(jobs);
  for (std::size_t at = 0; at < answers.size(); ++at) {
    auto& answer = *answers[at];
    // Without an answer, a job that looks lost is tried again. And nobody can
    // claim from a table that cannot even be read.
    const bool is_held = held ? (*held)[at]
                              : answer.went == how::lost
                                  || held.error().code() == errc::busy;
    if (is_held && at >= outcomes)
      answer.went = how::held;
    else if (is_held)
      answer = {.delivery = answer.delivery,
                .went = how::failed,
                .why = failure{errc::busy, "another transaction locks the job"},
                .was_skipped = true};
  }
  return result;
}

} // namespace inbox::sql
