#include "inbox/actors/lease/lease_flow.hpp"

#include <algorithm>
#include <utility>

#include "inbox/claims/job_positions.hpp"
#include "inbox/decisions/expiry.hpp"
#include "inbox/durable/direct_turn.hpp"
#include "inbox/store/claims/record_runs.hpp"

namespace inbox::actors {

namespace {

/// Settlements that may wait to be written before no more rows are claimed.
constexpr std::size_t most_unsettled = 2000;

/// Rows that wait for others of their partition key, for each row of the
/// prefetch, before no more are claimed.
constexpr std::size_t most_behind = 10;

} // namespace

lease_flow::lease_flow(shared_statements of, delivery_log& log,
                       call_timeouts& timeouts,
                       std::shared_ptr<cancelled_calls> cancelled,
                       std::function<void(const failure&)> stop,
                       clock_source clock, std::shared_ptr<key_limits> limits)
  : of_{std::move(of)},
    has_runs_{store::claims_runs(of_->of())},
    locks_{of_->of().settings.workers_by_key || has_runs_},
    rows_{locks_},
    endings_{rows_, log, std::move(cancelled), std::move(stop),
             std::move(clock)},
    credit_{of_->of().settings.workers * of_->of().settings.batch,
            of_->of().settings.prefetch},
    restraint_{of_->of().settings},
    limits_{std::move(limits)},
    log_{log},
    timeouts_{timeouts} {
  if (limits_)
    rows_.admit_by([this](const auto& job) {
      // An expired job needs no permit to be discarded.
      const auto expiry = expiry_of(job).value_or(std::nullopt);
      return expiry && *expiry < job.claimed_at()
               ? in_work::admission::granted
               : limits_->admit(job.number());
    });
}

void lease_flow::begin(std::shared_ptr<worker_line> line,
                       std::shared_ptr<call_ends> ends) {
  line_ = std::move(line);
  calls_ = std::move(ends);
  if (calls_) // The workers may have nudged already.
    calls_->take(ended_);
  fit();
}

/// Nodes come and go, and their slots with them.
void lease_flow::fit() {
  if (const auto places = line_ ? line_->places() : std::nullopt)
    credit_.fit(*places);
}

hold lease_flow::on_arrived(const arrived& claim, instant now) {
  collect(now);
  credit_.on_arrived(claim.rows.rows->size() - claim.followers);
  auto held = take(claim);
  // The claim passed over the jobs that have gone back since it began, or are
  // going back now. Those may have to run before its own.
  if (is_returning_
      || (of_->of().settings.workers_by_key
          && (claim.since < released_ || rows_.has_leaving())))
    release_newest(held.rows.size());
  else if (claim.turns)
    release_newest(claims::count_overtaking(*claim.rows.rows,
                                            of_->description(), *claim.turns));
  std::size_t urgent_until = 0;
  for (std::size_t at = 0; at < held.rows.size(); ++at)
    if (must_start_at_once(*rows_.find(held.rows[at].delivery)))
      urgent_until = at + 1;
  if (urgent_until > 0 && !is_returning_) {
    restraint_.on_urgent_job(rows_.size() - held.rows.size() + urgent_until);
    release_unsafe();
  }
  return held;
}

void lease_flow::release_unsafe() {
  if (!line_)
    return;
  const auto free = line_->idle();
  const auto unsafe = rows_.count_unsafe(free);
  release_newest(unsafe);
  needs_recall_ = needs_recall_ || unsafe > 0
                  || credit_.exceeds(
                    free - std::min<std::size_t>(free, rows_.waiting()));
  is_returning_ = is_returning_ || unsafe > 0;
}

hold lease_flow::take(const arrived& claim) {
  const auto rows = claim.rows.rows->size();
  hold held{{}, claim.since};
  std::vector<delivery> fresh;
  held.rows.reserve(rows);
  fresh.reserve(rows);
  // Turns may return their jobs key by key.
  const auto order = claim.turns && !of_->of().settings.fair_by_key
                       ? claims::in_claim_order(*claim.rows.rows,
                                                of_->description())
                       : std::vector<std::size_t>{};
  for (std::size_t i = 0; i < rows; ++i) {
    auto d = delivery::from_row(of_, claim.rows, order.empty() ? i : order[i],
                                ++last_);
    if (!d) {
      log_.cannot_settle(d.error());
      continue;
    }
    if (!claim.direct.empty())
      d->set_direct(claim.direct[i]);
    held.rows.push_back({d->number(), d->shared_id(), d->held()});
    if (of_->of().holds_actors)
      supersede_turn(*d);
    if (limits_)
      limits_->on_arrived(*d);
    fresh.push_back(std::move(*d));
  }
  for (auto& d : share(std::move(fresh)))
    rows_.add(std::move(d));
  return held;
}

/// An earlier turn that still runs has lost its lease, and cannot commit. Its
/// handler may never return, so the actor does not wait for it.
void lease_flow::supersede_turn(const delivery& claimed) {
  const auto earlier = rows_.find(locks_.holder_of(claimed));
  if (!earlier || !line_ || !line_->runs(earlier->number()))
    return;
  line_->stop(earlier->number(), stop_reason::lease_lost);
  locks_.unlock(*earlier);
  if (earlier->direct())
    earlier->direct()->end();
}

void lease_flow::collect(instant now) {
  if (!calls_)
    return;
  calls_->take(ended_);
  fit();
  if (!ended_.empty()) {
    credit_.on_finished(ended_.size(), now);
    restraint_.on_calls_ended(ended_.size(), now);
  }
  for (const auto& end : ended_) {
    line_->on_end(end.delivery);
    --with_workers_;
    timeouts_.on_end(end.delivery);
    if (limits_)
      limits_->on_end(end.delivery);
    endings_.on_call_end(end);
  }
}

bool lease_flow::start(instant now) {
  bool began = false;
  is_returning_ = is_returning_ && (rows_.has_leaving() || credit_.is_out());
  if (is_returning_)
    return began;
  if (with_workers_ == 0)
    restraint_.on_progress(now);
  // A row that is settled unrun leaves its worker free for the next.
  while (start_some(now, began)) {
  }
  credit_.on_discarded(endings_.take_expired());
  if (began)
    release_newest(credit_.on_started(in_hand(), *line_));
  return began;
}

bool lease_flow::start_some(instant now, bool& began) {
  // A rate limit counts starts, so its jobs do not wait in front of the
  // workers.
  const auto ahead = of_->of().settings.most_a_minute || restraint_.applies()
                       ? 0
                       : credit_.soon(*line_);
  const auto steps = rows_.next(line_->room(ahead), now, credit_.out());
  std::vector<shared_delivery> starting;
  starting.reserve(steps.size());
  for (const auto& step : steps) {
    auto d = rows_.find(step.number);
    if (step.what == in_work::step::kind::release)
      endings_.release(*d);
    else if (step.what == in_work::step::kind::put_off)
      put_off(*d);
    else if (!endings_.end_unrun(*d))
      starting.push_back(std::move(d));
    else if (limits_)
      limits_->on_end(step.number);
  }
  if (limits_)
    for (const auto& d : starting)
      limits_->on_start(d->number());
  if (!starting.empty()) {
    began = true;
    with_workers_ += starting.size();
    line_->run(std::move(starting));
  }
  return !steps.empty();
}

void lease_flow::put_off(const delivery& job) {
  const auto answer = limits_->put_off(job);
  credit_.on_discarded(answer ? 1 : 0); // postponed
  endings_.on_call_end({job.number(), answer, stop_reason::none});
  has_put_off_ = true;
}

std::vector<settlement> lease_flow::take_ends() {
  auto ends = endings_.take();
  if (limits_)
    for (const auto& end : ends)
      limits_->on_end(end.delivery);
  return ends;
}

/// They must not overtake a job that is back in the table.
void lease_flow::release_behind(const delivery& head) {
  if (has_runs_)
    for (const auto d : rows_.release_behind(head))
      endings_.release(*rows_.find(d));
}

bool lease_flow::on_settled(const settled_rows& s, instant now) {
  bool has_freed_key = false;
  for (std::size_t i = 0; i < s.ends.size(); ++i) {
    if (s.are_delayed) {
      endings_.on_delayed(s.ends[i], s.results[i]);
      continue;
    }
    if (const auto job = rows_.find(s.ends[i].delivery)) {
      if (comes_back(s.ends[i].what) || s.results[i].went != settled::how::done)
        release_behind(*job);
      has_freed_key = has_freed_key || !has_runs_ || !rows_.has_behind(*job);
      if (job->direct())
        job->direct()->end();
    } else {
      has_freed_key = true;
    }
    const bool was_delayed = rows_.is_set_aside(s.ends[i].delivery);
    endings_.on_settled(s.ends[i], s.results[i], now);
    if (s.ends[i].what != event::release)
      continue;
    released_ = now;
    // The later jobs of a key must not overtake one that went back before them.
    if ((std::exchange(has_put_off_, false) || was_delayed)
        && of_->of().settings.workers_by_key)
      release_newest(rows_.size());
  }
  return has_freed_key;
}

void lease_flow::on_lost(const std::vector<delivery_number>& deliveries) {
  take_back();
  for (const auto d : deliveries)
    if (rows_.is_waiting(d)) {
      // Its end changes nothing in the table, and takes it out of every book.
      const auto job = rows_.find(d);
      endings_.release(*job);
      release_behind(*job);
      if (job->direct())
        job->direct()->end();
      rows_.finish(d, in_work::ending::gone);
    } else if (line_) {
      line_->stop(d, stop_reason::lease_lost);
    }
}

void lease_flow::on_cancelled(std::string_view id) {
  take_back();
  if (const auto d = rows_.take_out(id))
    endings_.cancel(*d);
  else if (const auto rejected = rows_.take_rejected(id))
    endings_.cancel_rejected(*rejected);
}

void lease_flow::on_drain() {
  take_back();
  is_returning_ = false;
  rows_.on_drain();
}

/// What the workers have not begun waits here again.
void lease_flow::take_back() {
  if (line_)
    for (const auto d : line_->take_back()) {
      --with_workers_;
      rows_.put_back(d);
    }
}

/// Rows that run or may run next. Those that wait for their time, and those
/// behind them, must not keep the rest of the queue out.
std::size_t lease_flow::in_hand() const {
  const auto out = endings_.unsettled() + rows_.behind()
                   + (locks_.waiting() == 0 ? 0 : rows_.blocked());
  return rows_.size() - std::min(out, rows_.size());
}

void lease_flow::release_newest(std::size_t count) {
  for (const auto d : rows_.release_newest(count))
    endings_.release(*rows_.find(d));
}

std::uint32_t lease_flow::take_credit() {
  if (is_returning_ || !rows_.may_claim()
      || endings_.unsettled() > most_unsettled
      || rows_.behind()
           >= (has_runs_ ? 2 : most_behind) * of_->of().settings.prefetch)
    return 0;
  if (const auto most = rows_.claim_room();
      restraint_.applies() || most != suspects::any_width)
    return credit_.give_exactly(in_hand() - std::min(in_hand(), with_workers_),
                                line_->idle(), most);
  // A FIFO group has no next row before its first one is settled.
  const auto soon = of_->description().is_fifo() ? 0 : credit_.soon(*line_);
  return credit_.give(in_hand(), soon);
}

instant lease_flow::next_due() const {
  return std::min({rows_.next_due(), locks_.next_due().value_or(instant::max()),
                   with_workers_ > 0
                     ? std::min(restraint_.next_check(), line_->next_check())
                     : instant::max()});
}

/// Jobs that wait behind stuck handlers go back, for other processes to take.
void lease_flow::on_time(instant now) {
  locks_.on_time(now);
  if (line_)
    for (const auto& hanging : line_->on_time(now))
      release_behind(*hanging);
  collect(now);
  if (with_workers_ == 0 || now < restraint_.next_check())
    return;
  if (line_->idle() > 0)
    return restraint_.on_progress(now);
  restraint_.on_stall(now);
  take_back();
  release_newest(rows_.waiting());
  needs_recall_ = true;
  line_->on_stall();
}

} // namespace inbox::actors
