#include "inbox/claims/survey_plan.hpp"

namespace inbox::claims {

namespace {

/// The index entries of fewer jobs cost a claim next to nothing.
constexpr std::uint64_t jobs_before_survey = 1000;

/// Slow polls show entries that other processes have left, or delayed jobs.
constexpr auto slow_poll = 5ms;
constexpr int slow_polls_before_survey = 3;
constexpr auto slow_report_interval = 10s;

} // namespace

void survey_plan::on_claimed(const claim_report& taken, instant now) {
  activity_.jobs += taken.jobs;
  activity_.highest_id = std::max(activity_.highest_id, taken.highest_id);
  if (activity_.priorities.size() < claim_start::max_marks)
    activity_.priorities.insert(taken.priorities.begin(),
                                taken.priorities.end());
  if (!taken.poll_time)
    return;
  slow_polls_ = *taken.poll_time < slow_poll
                  ? 0
                  : std::min(slow_polls_ + 1, slow_polls_before_survey);
  if (slow_polls_ < slow_polls_before_survey || now < next_slow_report_)
    return;
  next_slow_report_ = now + slow_report_interval;
  activity_.has_slow_polls = true;
}

step survey_plan::next(instant now) {
  if (is_active_ && now < next_survey_)
    return wait{next_survey_};
  if (!is_active_ && !activity_.has_slow_polls
      && activity_.jobs < jobs_before_survey)
    return wait{};
  next_survey_ = instant::max();
  const auto done = std::exchange(activity_, {});
  marks_.add_priorities(done.priorities);
  return mark_survey{.from = marks_.begin(done.jobs, now, floor_.id),
                     .key_floor = floor_.id,
                     .highest_id = done.highest_id,
                     .reads_priorities = done.has_slow_polls,
                     .is_first = !std::exchange(is_active_, true)};
}

/// Without sweeps, marks would hide jobs. So an error removes them, except for
/// a time-out, which claims from the start would run into as well.
bool survey_plan::on_surveyed(const answer<marks_found>& surveyed,
                              instant now) {
  const auto& found = surveyed.found;
  if (!found) {
    marks_.on_timeout(surveyed.cost, now);
    next_survey_ = now + marks_.time_to_next();
    if (found.error().code() != errc::timed_out)
      stop();
    return false;
  }
  const bool has_moved_back = marks_.end(found->first, found->read_at,
                                         surveyed.cost, now);
  marks_.add_priorities(found->priorities);
  const bool has_new_marks = marks_.marks().size() > found->first.size();
  const bool has_new_keys = !found->floor.old_keys.empty()
                            && found->floor.old_keys != floor_.old_keys;
  floor_ = found->floor;
  start_ = std::make_shared<const claim_start>(marks_.marks(), floor_);
  next_survey_ = now + marks_.time_to_next();
  if (!has_new_marks && marks_.may_stop(now))
    stop();
  return has_moved_back || has_new_marks || has_new_keys;
}

void survey_plan::stop() {
  marks_.stop();
  floor_ = {};
  activity_ = {};
  is_active_ = false;
  start_ = std::make_shared<const claim_start>(marks_.marks());
}

} // namespace inbox::claims
