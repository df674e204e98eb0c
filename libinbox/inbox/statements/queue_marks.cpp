#include "inbox/statements/queue_marks.hpp"

#include <algorithm>
#include <utility>

#include "inbox/table/outbox_tables.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox {

namespace {

/// The index entries of fewer jobs cost a claim next to nothing.
constexpr std::uint64_t jobs_before_survey = 1000;

/// Slow polls show entries that other processes have left, or delayed jobs.
constexpr auto slow_poll = 5ms;
constexpr int slow_polls_before_survey = 3;
constexpr auto slow_report_interval = 10s;

} // namespace

/// SQLite removes an index entry at once. `workers_by_key` promises the claim
/// order, which a job behind a mark would lose.
void queue_marks::install(subscription& queue, std::string_view database) {
  const bool keeps_old_entries = database == "postgres" || database == "mysql";
  queue.marks = keeps_old_entries && queue.settings.low_water_mark
                    && !queue.settings.workers_by_key
                    && (is_standard_table(queue.description)
                        || is_standard_outbox(queue.description))
                  ? std::make_shared<queue_marks>()
                  : nullptr;
}

std::shared_ptr<const claim_start>
queue_marks::start_of(const subscription& queue) {
  if (!queue.marks)
    return nullptr;
  const std::lock_guard lock{queue.marks->mutex_};
  return queue.marks->start_;
}

void queue_marks::publish(claim_start start) {
  auto shared = std::make_shared<const claim_start>(std::move(start));
  const std::lock_guard lock{mutex_};
  start_.swap(shared);
}

void queue_marks::record(const trip& request, const trip_result& result,
                         instant::duration took, instant now) {
  auto* marks = request.statements->of().marks.get();
  if (!marks || !result.claim || !*result.claim)
    return;
  const std::lock_guard lock{marks->mutex_};
  marks->note_jobs(*(*result.claim)->rows, request.statements->description());
  const bool is_slow = request.settlements.empty()
                       && marks->note_poll(took, now);
  if ((is_slow || marks->activity_.jobs >= jobs_before_survey)
      && marks->request_survey_)
    marks->request_survey_();
}

void queue_marks::note_jobs(const row_set& rows, const table& jobs) {
  const auto priority = jobs.position(column_role::priority);
  auto& priorities = activity_.priorities;
  activity_.jobs += rows.size();
  for (std::size_t at = 0; at < rows.size(); ++at) {
    activity_.highest_id = std::max(
      activity_.highest_id, rows.at(at, 0).as_integer().value_or(lowest_id));
    if (priority && priorities.size() < claim_start::max_marks)
      priorities.insert(rows.at(at, *priority).as_integer().value_or(0));
  }
}

bool queue_marks::note_poll(instant::duration took, instant now) {
  slow_polls_ = took < slow_poll
                  ? 0
                  : std::min(slow_polls_ + 1, slow_polls_before_survey);
  if (slow_polls_ < slow_polls_before_survey || now < next_slow_report_)
    return false;
  next_slow_report_ = now + slow_report_interval;
  activity_.has_slow_polls = true;
  return true;
}

claim_activity queue_marks::take_activity() {
  const std::lock_guard lock{mutex_};
  return std::exchange(activity_, {});
}

void queue_marks::on_need(std::function<void()> request_survey) {
  const std::lock_guard lock{mutex_};
  request_survey_ = std::move(request_survey);
}

} // namespace inbox
