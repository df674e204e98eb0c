#include "inbox/actors/queue/claimer.hpp"

#include "inbox/actors/queue/claim_log.hpp"
#include "inbox/actors/queue/later_looks.hpp"
#include "inbox/actors/queue/wake_delay.hpp"
#include "inbox/actors/runtime/pending_timers.hpp"

namespace inbox::actors {

namespace {

/// How often a claimer polls while a lookout looks for its rows.
constexpr duration own_look = 30s;
/// Requests go to the mailbox, where other processes find them, if the workers
/// have had no room for so long. A slow database is no reason: the mailbox
/// would cost it more.
constexpr duration longest_wait_for_credit = 50ms;
/// The tick of requests that wait for another process's direct turn.
constexpr duration deferral_tick = 2ms;

class claimer_state {
public:
  using interface_type = claimer;
  static inline const char* name = "inbox.claimer";

  explicit claimer_state(claimer::pointer self) : self_{self} {}

  ~claimer_state() {
    if (settings_.direct)
      settings_.direct->line->close();
  }

  claimer::behavior_type start(claimer_settings settings,
                               claim_carrier carrier) {
    settings_ = std::move(settings);
    carrier_ = std::move(carrier);
    loop_.emplace(settings_.loop);
    log_.emplace(settings_.queue, settings_.log);
    later_ = later_looks{settings_.second_look};
    return {
      [this](credit c) { on_credit(c); },
      [this](const recall& r) { on_recall(r); },
      [this](wake) { on_wake(); },
      [this](announced) { on_announced(); },
      [this](poll p) { on_poll(p); },
      [this](drain) { on_drain(); },
      [this](const claimed& c) { on_claimed(c); },
      [this](const claim_failed& c) { on_failed(c); },
      [this](const worker_free& f) { on_free(f); },
      [this](const set_paused& order) { on_pause(pauses_.apply(order)); },
      [this](const surveyed& news) { on_surveyed(news.answer); },
      [this](const limits_changed& news) { on_limits(news); },
    };
  }

private:
  shared_policy::locked policy() const { return settings_.policy->lock(); }

  void on_credit(credit c) {
    loop_->on_credit(c.rows);
    follow();
  }

  void on_recall(const recall& r) {
    creditor_ = r.asks;
    *settings_.is_failing = false; // no claim will follow to clear it
    loop_->on_recall();
    follow();
  }

  void on_wake() {
    later_.on_wake(loop_->order().number);
    mark_.drop();
    policy()->on_wake();
    loop_->on_wake();
    follow();
  }

  void on_pause(bool paused) {
    settings_.counters->set<&queue_snapshot::paused>(pauses_.by_operator ? 1
                                                                         : 0);
    if (paused)
      *settings_.is_failing = false;
    loop_->on_pause(paused);
    paused ? follow() : on_wake();
  }

  void on_announced() {
    const auto wait = delay_.on_announced(steady_now(self_));
    if (wait == duration::zero())
      look_for_announced();
    else if (wait)
      tell_after(self_, claimer{self_}, *wait, poll{poll::timer::announced});
  }

  void look_for_announced() {
    delay_.on_look();
    on_wake();
  }

  void on_poll(poll p) {
    switch (p.which) {
      case poll::timer::sleep: return on_slept();
      case poll::timer::announced: return look_for_announced();
      case poll::timer::below: looks_below_ = false; return follow();
      case poll::timer::turn: loop_->on_wake(); return follow();
      case poll::timer::step: step_timers_.on_fired(); return follow();
      case poll::timer::worker:
      case poll::timer::offers: return follow();
      case poll::timer::patience: return on_patience();
    }
  }

  void on_slept() {
    sleep_timers_.on_fired();
    if (!sleeps_until_)
      return;
    if (steady_now(self_) < *sleeps_until_)
      return arm();
    sleeps_until_.reset();
    if (loop_->is_quiet())
      later_.on_timer();
    loop_->on_timer();
    follow();
  }

  /// A probe has no low-water mark, and so is slow while a look below the mark
  /// has to wait. Then the queue polls at its mark.
  bool leaves_its_polls() const {
    return loop_->is_quiet() && !mark_.wants_look(steady_now(self_))
           && !policy()->takes_turns();
  }

  /// A caller that has just had its reply is likely to send the next request.
  duration wait_for_callers() const {
    const auto idle = std::chrono::ceil<duration>(steady_now(self_)
                                                  - found_at_);
    if (!settings_.has_waiting_callers
        || idle / 2 > settings_.loop.poll_interval)
      return duration::max();
    return std::max<duration>(idle / 2, 4ms);
  }

  void sleep() {
    auto wait = loop_->wait_time();
    if (settings_.watch->is_kept && leaves_its_polls())
      wait = std::max(wait, own_look);
    if (loop_->is_quiet())
      wait = std::min(later_.shorten(wait), wait_for_callers());
    sleeps_until_ = steady_now(self_) + wait;
    arm();
  }

  /// A timer that comes early is armed again for the rest.
  void arm() {
    if (sleep_timers_.add(*sleeps_until_))
      tell_after(self_, claimer{self_}, *sleeps_until_ - steady_now(self_),
                 poll{poll::timer::sleep});
  }

  void on_drain() {
    is_draining_ = true;
    loop_->on_drain();
    tell(self_, carrier_, drain{});
    follow();
  }

  void on_claimed(const claimed& c) {
    if (c.rows > 0)
      settings_.watch->found_at = steady_now(self_);
    if (c.is_direct) {
      loop_->on_direct(c.rows);
      return follow();
    }
    *settings_.is_failing = false;
    pace_.end(c.order.number, c.since, steady_now(self_));
    if (c.rows > 0)
      found_at_ = steady_now(self_);
    delay_.on_claimed(c.rows > 0, steady_now(self_));
    later_.on_claimed(c.order.number, c.rows > 0);
    mark_.on_claimed(c.order, c.rows >= c.asked, c.first_due, c.rows);
    loop_->on_claimed(c.order, c.asked, c.rows);
    if (c.is_last)
      loop_->on_dry();
    if (!settings_.starts_workers && report(c))
      loop_->on_more();
    follow();
  }

  bool report(const claimed& c) {
    const auto now = steady_now(self_);
    claims::claim_report taken{.jobs = c.rows, .is_full = c.rows >= c.asked};
    if (c.is_poll)
      taken.poll_time = now - c.since;
    return settings_.policy->on_claimed(c.order, std::move(taken), c.jobs, now);
  }

  void on_surveyed(const claims::survey_answer& answer) {
    const auto verdict = policy()->on_answer(answer, steady_now(self_));
    settings_.watch->start.store(policy()->start());
    if (verdict.may_claim)
      loop_->on_wake();
    if (verdict.found_nothing) {
      *settings_.is_failing = false;
      settings_.counters->on_claim(0, 1);
    }
    if (verdict.lacks_index)
      log_->lacks_index();
    std::visit([this](const auto& read) { note_read(read.found); }, answer);
    follow();
  }

  void note_read(const expected<claims::marks_found>& found) {
    log_->surveyed(found ? nullptr : &found.error());
  }

  /// A scan or a preview stands in for a claim.
  template <class Found>
  void note_read(const expected<Found>& found) {
    if (found)
      return;
    note_failure(found.error());
    loop_->on_trouble();
  }

  void on_limits(const limits_changed& news) {
    if (news.refused)
      policy()->on_refused(*news.refused, steady_now(self_));
    for (const auto& room : news.rooms)
      policy()->on_room(room);
    loop_->on_wake();
    follow();
  }

  void on_failed(const claim_failed& c) {
    const auto now = steady_now(self_);
    if (c.why.code() == errc::timed_out) // as a look among dead rows may
      pace_.end(c.order.number, {}, now);
    else
      pace_.fail(c.order.number, now);
    note_failure(c.why);
    loop_->on_failed(c.order);
    if (!settings_.starts_workers)
      policy()->on_failed(c.order);
    follow();
  }

  void on_free(const worker_free& f) {
    loop_->on_credit(1);
    if (f.why) {
      note_failure(*f.why);
      loop_->on_trouble();
    } else if (f.is_dry) {
      delay_.on_claimed(false, steady_now(self_));
      loop_->on_dry();
    } else {
      loop_->on_wake(); // it gave the session to others; there may be more rows
    }
    follow();
  }

  /// The rows stay in the table, so a failed claim costs only a delay.
  void note_failure(const failure& why) {
    settings_.counters->add<&queue_snapshot::failed_claims>();
    if (why.code() != errc::busy) // waiting for a lock is normal contention
      *settings_.is_failing = true;
    log_->claim_failed(why, steady_now(self_));
    mark_.drop();
  }

  void claim(claim_order order, bool may_look) {
    const auto now = steady_now(self_);
    const auto limit = order.limit;
    if (!settings_.starts_workers && !policy()->plan(order, now)) {
      if (settings_.policy->options().has_queue_limit)
        settings_.counters->on_claim(0, limit);
      order.limit = limit;
      return loop_->on_claimed(order, limit, 0);
    }
    loop_->on_credit(limit - order.limit);
    if (settings_.marks)
      order.since = mark_.begin(order.number, now,
                                may_look && pace_.is_due(now));
    order.skips_keyless = order.since && settings_.is_ordered;
    if (!order.since)
      pace_.begin(order.number, now);
    tell(self_, carrier_, want{order, claimer{self_}});
  }

  /// Whether the next look below the mark goes beside the claims. Where they
  /// come one at a time, the order of their rows counts.
  bool looks_beside() const {
    return pace_.is_long() && settings_.loop.allowed > 1;
  }

  /// Sees to it that no row stays below the mark for long: one claim in a while
  /// looks there. One that takes long is not waited for.
  void look_below() {
    const auto now = steady_now(self_);
    if (!mark_.wants_look(now))
      return;
    if (pace_.next() > now && !std::exchange(looks_below_, true))
      tell_after(self_, claimer{self_}, *pace_.next() - now,
                 poll{poll::timer::below});
    if (!pace_.is_due(now))
      return;
    if (!looks_beside())
      loop_->on_wake();
    else if (const auto order = loop_->order_beside())
      claim(*order, true);
  }

  /// Leases the idle actors for which requests wait, within the same credit.
  void claim_directly(const direct_claims& direct) {
    auto& line = *direct.line;
    if (const bool is_open = !loop_->is_closed();
        is_open != std::exchange(is_line_open_, is_open))
      is_open ? line.open([self = claimer{self_}] {
        tell_anonymously(self, poll{poll::timer::offers});
      })
              : line.close();
    if (const auto now = steady_now(self_); now >= next_tick_ && line.tick()) {
      next_tick_ = now + deferral_tick;
      tell_after(self_, claimer{self_}, deferral_tick,
                 poll{poll::timer::offers});
    }
    const auto ready = line.ready();
    const auto limit = loop_->order_direct(std::min(ready, max_loaded_actors));
    if (limit > 0) {
      has_leased_ = true;
      direct.send(line.take(limit), claimer{self_});
    }
    if (ready > limit && !std::exchange(is_patient_, true)) {
      has_leased_ = false;
      tell_after(self_, claimer{self_}, longest_wait_for_credit,
                 poll{poll::timer::patience});
    }
  }

  void on_patience() {
    is_patient_ = false;
    if (!has_leased_ && !loop_->is_claiming() && settings_.direct)
      settings_.direct->line->give_back();
    follow();
  }

  /// Does what the loop says, until it says to wait.
  void follow() {
    if (settings_.direct)
      claim_directly(*settings_.direct);
    look_below();
    while (step()) {
    }
    settings_.watch->is_quiet = leaves_its_polls();
    settings_.counters->set<&queue_snapshot::limited_keys>(
      policy()->limited_keys());
    if (!is_draining_)
      follow_policy();
  }

  /// Starts the policy's steps, until it says to wait.
  void follow_policy() {
    const auto now = steady_now(self_);
    auto next = policy()->next(now);
    while (!std::holds_alternative<claims::wait>(next)) {
      settings_.send_step(next, claimer{self_});
      next = policy()->next(now);
    }
    const auto until = std::get<claims::wait>(next).until;
    if (step_timers_.add(until))
      tell_after(self_, claimer{self_}, until - now, poll{poll::timer::step});
  }

  bool step() {
    switch (loop_->next()) {
      case claim_loop::step::none: return false;
      case claim_loop::step::claim:
        claim(loop_->order(), !looks_beside());
        return true;
      case claim_loop::step::sleep: sleep(); return true;
      case claim_loop::step::repay:
        tell(self_, std::exchange(creditor_, creditor{}), repaid{});
        return true;
      case claim_loop::step::stop: self_->quit(); return false;
    }
    return false;
  }

  claimer::pointer self_;
  claimer_settings settings_;
  creditor creditor_; ///< waits to be repaid
  pause_causes pauses_;
  later_looks later_;
  wake_delay delay_;
  claim_carrier carrier_;
  std::optional<claim_loop> loop_;
  low_water_mark mark_;
  look_pace pace_;
  instant found_at_{};       ///< when a claim last brought jobs
  bool looks_below_ = false; ///< the timer for it is armed
  std::optional<instant> sleeps_until_;
  pending_timers sleep_timers_;
  pending_timers step_timers_;
  bool is_draining_ = false;
  bool is_line_open_ = false;
  instant next_tick_{};     ///< of the line
  bool is_patient_ = false; ///< the timer for it is armed
  bool has_leased_ = false; ///< an idle actor, since then
  std::optional<claim_log> log_;
};

} // namespace

claimer spawn_claimer(caf::actor_system& sys, claimer_settings settings,
                      claim_carrier carrier) {
  return spawn_state<claimer_state>(sys, std::move(settings),
                                    std::move(carrier));
}

} // namespace inbox::actors
