#include "inbox/actors/locks/session_work.hpp"

#include <algorithm>
#include <utility>

namespace inbox::actors {

namespace {

/// How long a session is kept while others wait for one.
constexpr duration fair_share = 50ms;

/// How long rows that share a commit wait for one another.
constexpr duration longest_commit = 10ms;

bool is_due_again(const settlement& end) {
  return end.what == event::release || end.what == event::retry;
}

} // namespace

session_work::session_work(std::shared_ptr<const settings> of,
                           claim_order order, lent on, instant now)
  : of_{std::move(of)},
    order_{order},
    session_{std::move(on)},
    since_{now},
    share_{of_->batch} {}

bool session_work::may_begin() const {
  const std::lock_guard guard{of_->book->mutex};
  return is_ready();
}

bool session_work::is_behind() const {
  const std::lock_guard guard{of_->book->mutex};
  return has_any_behind();
}

bool session_work::has_any_behind() const {
  return keeps_order() && std::ranges::any_of(rows_, [this](const auto& d) {
           const auto first = of_->book->locks.first_in_line(*d);
           return first != 0 && first < rows_.front()->number();
         });
}

/// Rows of one claim run in its order, and so none of them is in another's way.
bool session_work::is_free(const delivery& d) const {
  return of_->book->locks.is_free(d, rows_.front()->number());
}

std::size_t session_work::running() const {
  return of_->counters->get<&queue_snapshot::in_work>() + calls_.size();
}

bool session_work::has_room(const delivery& job) const {
  return of_->book->suspects.room_for(job, running(), instant::clock::now())
         > 0;
}

bool session_work::is_ready() const {
  if (!rows_.empty() && !has_room(*rows_.front())
      && of_->book->suspects.has_next_turn(*rows_.front()))
    return false;
  return rows_.empty()
         || (!has_any_behind() && std::ranges::any_of(rows_, [this](auto& d) {
              return is_free(*d);
            }));
}

bool session_work::begin() {
  auto& book = *of_->book;
  std::unique_lock guard{book.mutex};
  const auto now = std::chrono::steady_clock::now();
  if (!is_ready())
    return false;
  conclusions_.resize(rows_.size());
  // A row whose end is refused undoes its neighbours' ends: each runs alone.
  if (rows_.size() > 1 && std::ranges::any_of(rows_, [&](const auto& d) {
        return book.trouble.is_refused(*d) && is_free(*d);
      })) {
    apart_ = rows_.size();
    release();
    return true;
  }
  bool is_full = false;
  for (std::size_t i = 0; i < rows_.size(); ++i) {
    const auto& d = *rows_[i];
    is_full = is_full || !has_room(d);
    if (is_full) {
      conclusions_[i].decision.end = inbox::release(d);
      continue;
    }
    // One that is in work elsewhere goes back and keeps no other.
    if (!is_free(d)) {
      conclusions_[i].decision.end = inbox::release(d);
      cursor_.on_skipped(d.number());
      continue;
    }
    book.locks.lock(rows_[i]);
    book.suspects.on_start(d, running(), now);
    const circumstances with{jitter_of(d),
                             d.attempt() ? 0 : book.trouble.failures(d.id())};
    if (auto again = book.trouble.end_again(d))
      conclusions_[i].decision.end = std::move(*again);
    else if (auto stopped = of_->cancelled->requests().intercept(d))
      conclusions_[i].decision.end = std::move(*stopped);
    else if (auto unrun = conclude_unrun(d, with))
      conclusions_[i] = std::move(*unrun);
    else
      calls_.push_back(rows_[i]);
  }
  open_ = calls_.size();
  of_->counters->add<&queue_snapshot::in_work>(open_);
  guard.unlock();
  for (std::size_t i = 0; i < rows_.size(); ++i)
    note(i);
  return true;
}

std::vector<shared_delivery> session_work::next_call(instant now) {
  if (queue().settings.commit_every == 1)
    return std::exchange(calls_, {});
  if (called_ == 0)
    begun_ = now;
  const bool is_late = now - begun_ > longest_commit;
  if (called_ < calls_.size() && !is_late)
    return {calls_[called_++]};
  // As many as had their turn are claimed next, or more when there was time.
  share_ = is_late ? std::max(called_, 1U) : std::min(2 * share_, of_->batch);
  for (; called_ < calls_.size(); ++called_)
    (void)answer({calls_[called_]->number(),
                  refuse(errc::not_started, "no time was left"),
                  stop_reason::none});
  return {};
}

bool session_work::answer(const call_end& call) {
  const auto at = std::ranges::find(rows_, call.delivery,
                                    [](const auto& d) { return d->number(); });
  if (at == rows_.end())
    return open_ == 0;
  const auto& d = **at;
  circumstances with{jitter_of(d), 0, of_->cancelled->take_reason(call)};
  if (!d.attempt()) {
    const std::lock_guard guard{of_->book->mutex};
    with.failures = of_->book->trouble.failures(d.id());
  }
  const auto i = static_cast<std::size_t>(at - rows_.begin());
  conclusions_[i] = conclude(d, call.answer, with);
  note(i);
  if (call.asked == stop_reason::timed_out)
    news_.served.overdue.push_back(call.delivery);
  of_->counters->subtract<&queue_snapshot::in_work>(1);
  return --open_ == 0;
}

/// Tells how a row ended, before that is written.
void session_work::note(std::size_t row) {
  const auto& how = conclusions_[row];
  of_->log->concluded(*rows_[row], how);
  if (!how.stops)
    return;
  stops_ = true;
  news_.served.stopped_by = how.fault;
}

void session_work::release() {
  of_->counters->subtract<&queue_snapshot::in_work>(std::exchange(open_, 0));
  conclusions_.resize(rows_.size());
  for (std::size_t i = 0; i < rows_.size(); ++i)
    if (auto& end = conclusions_[i].decision.end; end.delivery == 0)
      end = inbox::release(*rows_[i]);
}

void session_work::abandon() {
  if (const auto on = session_.direct.lock())
    on->interrupt();
  of_->counters->subtract<&queue_snapshot::in_work>(std::exchange(open_, 0));
  of_->counters->subtract<&queue_snapshot::held>(rows_.size());
  rows_.clear();
  rolls_back_ = false;
  is_lost_ = true;
}

bool session_work::may_claim(instant now) const {
  const auto held = of_->counters->get<&queue_snapshot::held>();
  const bool others_wait = session_.waiting && *session_.waiting > 0;
  return !trouble_ && !stops_ && !is_lost_ && !rolls_back_
         && !of_->book->is_paused
         && of_->book->has_room_beside(held - std::min(held, rows_.size()), now)
         && (!others_wait || now - since_ < fair_share);
}

trip session_work::next_trip(bool claims, instant now) {
  trip next;
  next.statements = of_->statements;
  const bool skips = std::exchange(skips_rows_, false);
  next.roll_back = std::exchange(rolls_back_, false) || skips;
  next.settlements.reserve(conclusions_.size());
  for (auto& c : conclusions_)
    next.settlements.push_back(std::move(c.decision.end));
  if (std::ranges::any_of(next.settlements, is_due_again)) {
    const std::lock_guard guard{of_->book->mutex};
    of_->book->mark.lower(first_due_);
  }
  if (uses_cursor_)
    count_finished(next.settlements);
  claims_next_ = claims && keeps_order() && !next.settlements.empty();
  if (!claims || claims_next_ || (skips && is_dry_))
    return next;
  next.claim = plan_claim(next.settlements, now);
  return next;
}

bool session_work::on_trip(const trip& request, trip_result result,
                           instant now) {
  is_lost_ = is_lost_ || result.session_lost.has_value();
  if (request.claim)
    report_claim(request, result, now);
  if (is_lent() && !result.settlements.empty()
      && settles_again(result.settlements.front()))
    return true;
  if (!request.settlements.empty())
    on_settled(request.settlements, result.settlements, now);
  rows_.clear();
  conclusions_.clear();
  calls_.clear();
  cursor_.on_settled();
  called_ = 0;
  if (!request.claim)
    return claims_next_ && !is_lost_;
  return on_claim(
    *request.claim,
    result.claim ? std::move(*result.claim)
                 : refuse(errc::connection_lost, "the claim got no response"),
    !request.settlements.empty()
      && of_->statements->description().kind() == form::advisory,
    now);
}

/// How a row ends that was acknowledged when the database refuses what its
/// handler wrote: by the policy for failures (C-205). @pre the book is locked.
conclusion session_work::undone(std::size_t row, const failure& why) const {
  // It is no failure of the handler's that others wrote at the same time. The
  // handler runs again soon, unless that happens each time.
  constexpr std::uint32_t most_conflicts = 5;
  auto& trouble = of_->book->trouble;
  const auto& id = rows_[row]->id();
  trouble.on_failed(id);
  if ((why.code() == errc::conflict || why.code() == errc::busy)
      && trouble.failures(id) <= most_conflicts) {
    conclusion again;
    again.decision.end = inbox::release(*rows_[row]);
    again.decision.end.delay = 10ms;
    return again;
  }
  return conclude(
    *rows_[row],
    refuse(errc::handler_failed,
           "the database rejected the handler's writes: " + why.message()),
    {jitter_of(*rows_[row])});
}

/// The row is still ours, and ends in the next trip.
bool session_work::settles_again(const settled& went) {
  if (went.went != settled::how::held)
    return false;
  {
    const std::lock_guard guard{of_->book->mutex};
    conclusions_.front() = undone(0, *went.why);
  }
  note(0);
  return true;
}

void session_work::on_settled(const std::vector<settlement>& ends,
                              const std::vector<settled>& went, instant now) {
  const bool is_keyed = of_->statements->description().kind() == form::advisory;
  {
    auto& book = *of_->book;
    const std::lock_guard guard{book.mutex};
    for (std::size_t i = 0; i < ends.size(); ++i) {
      const auto& d = *rows_[i];
      book.suspects.on_end(d.number());
      if (conclusions_[i].fault && !d.attempt())
        book.trouble.on_failed(d.id());
      // The handler's writes are gone, and so it must not be acknowledged.
      const bool is_undone = is_lent() && ends[i].what == event::ack
                             && went[i].went == settled::how::failed
                             && went[i].why->is_refusal();
      const auto wait = book.trouble.on_settled(
        d, is_undone ? undone(i, *went[i].why).decision.end : ends[i], went[i]);
      if (wait > duration::zero())
        book.locks.unlock_at(d, now + wait);
      else
        book.locks.unlock(d);
    }
    news_.frees_keys = book.waiting > 0 || (is_keyed && book.idle > 0);
  }
  if (went.front().went == settled::how::done)
    for (const auto& rows : std::exchange(added_, {}))
      of_->on_added(rows);
  added_.clear();
  of_->counters->subtract<&queue_snapshot::held>(ends.size());
  for (std::size_t i = 0; i < ends.size(); ++i) {
    of_->log->settled(ends[i], went[i], now);
    if (comes_back(ends[i].what))
      news_.served.back.push_back(ends[i]);
  }
}

} // namespace inbox::actors
