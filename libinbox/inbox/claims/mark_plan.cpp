#include "inbox/claims/mark_plan.hpp"

#include <algorithm>
#include <utility>

namespace inbox::claims {

namespace {

/// A claim walks the entries of about twice as many finished jobs.
constexpr std::int64_t jobs_between_surveys = 500;
constexpr duration shortest_interval = 20ms;
constexpr duration longest_interval = 250ms;

/// How far the recent sweep looks behind the marks.
constexpr duration recent_span = 10s;

/// A queue counts as busy for a while after it had 200 jobs a second.
constexpr duration busy_time_per_job = 5ms;
constexpr duration stays_busy = 2s;
constexpr duration cheap_sweep = 2ms;

} // namespace

void mark_plan::add_priorities(const std::set<std::int64_t>& priorities) {
  for (const auto priority : priorities) {
    const auto at = std::ranges::lower_bound(marks_, priority, {},
                                             &priority_mark::priority);
    if (marks_.size() < claim_start::max_marks
        && (at == marks_.end() || at->priority != priority))
      marks_.insert(at, {.priority = priority});
  }
}

std::vector<priority_mark> mark_plan::begin(std::uint64_t jobs, instant now,
                                            std::int64_t key_floor) {
  // The marks may have passed jobs below the earlier floor.
  const bool needs_whole = key_floor < std::exchange(key_floor_, key_floor);
  is_reading_ = true;
  const auto passed = std::chrono::ceil<duration>(
    now - std::exchange(last_begun_, now));
  const auto per_job = jobs == 0 ? duration{1s}
                                 : passed / static_cast<std::int64_t>(jobs);
  // The first survey cannot know the rate.
  if (!last_read_ ? jobs > 0 : per_job <= busy_time_per_job)
    busy_until_ = now + stays_busy;
  interval_ = std::clamp(
    last_read_ ? jobs_between_surveys * std::min<duration>(per_job, 1s)
               : duration{},
    shortest_interval, longest_interval);
  depth_ = needs_whole || !last_read_ || whole_.is_due(now) ? depth::whole
           : recent_.is_due(now)                            ? depth::recent
                                                            : depth::marks;
  auto from = marks_;
  for (auto& [priority, position] : from)
    if (depth_ == depth::whole)
      position = {};
    else if (depth_ == depth::recent && position.due)
      position = {.due = *position.due - recent_span};
  return from;
}

bool mark_plan::end(std::span<const std::optional<claim_position>> first,
                    time_point read_at, instant::duration cost, instant now) {
  // A job's due time is the start of its transaction. A mark therefore stays
  // one survey behind the present, so that most commits land ahead of it.
  const claim_position latest{
    .due = std::min(last_read_.value_or(read_at - longest_interval), read_at)};
  last_read_ = read_at;
  is_reading_ = false;
  bool has_moved_back = false;
  for (std::size_t at = 0; at < marks_.size(); ++at) {
    const auto next = std::min(first[at].value_or(latest), latest);
    has_moved_back = has_moved_back || next < marks_[at].position;
    marks_[at].position = next;
  }
  if (depth_ != depth::marks)
    (depth_ == depth::whole ? whole_ : recent_).on_run(cost, now);
  else // jobs that no claim can take hold the marks back
    interval_ = std::max(
      interval_,
      std::chrono::ceil<duration>(std::min<instant::duration>(20 * cost, 1s)));
  return has_moved_back;
}

void mark_plan::on_timeout(instant::duration cost, instant now) {
  if (std::exchange(is_reading_, false) && depth_ != depth::marks)
    (depth_ == depth::whole ? whole_ : recent_).on_run(cost, now);
  interval_ = std::max<duration>(1s, last_read_ ? duration{} : whole_.pause());
}

bool mark_plan::may_stop(instant now) const noexcept {
  return now >= busy_until_ && depth_ == depth::whole
         && whole_.cost() < cheap_sweep;
}

void mark_plan::stop() {
  for (auto& mark : marks_)
    mark.position = {};
  last_read_.reset();
  is_reading_ = false;
  busy_until_ = {};
  whole_ = cost_pace{100};
}

} // namespace inbox::claims
