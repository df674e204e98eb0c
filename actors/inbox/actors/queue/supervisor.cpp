#include "inbox/actors/queue/supervisor.hpp"

#include <set>

#include "inbox/actors/lease/lease_flow.hpp"
#include "inbox/actors/runtime/pending_timers.hpp"
#include "inbox/store/pause.hpp"

namespace inbox::actors {

namespace {

/// How long rows beyond the ceiling have to get below it.
constexpr duration ceiling_time = 100ms;
/// The due times of delayed retries are rounded up, so that many share a wake.
constexpr duration wake_step = 10ms;

class supervisor_state {
public:
  using interface_type = supervisor;
  using stage = supervise::stage;
  static inline const char* name = "inbox.supervisor";

  explicit supervisor_state(supervisor::pointer self) : self_{self} {}

  supervisor::behavior_type start(supervisor_settings settings) {
    settings_ = std::move(settings);
    log_.emplace(settings_.statements, settings_.log, settings_.counters,
                 settings_.after);
    timeouts_.emplace(of().settings.timeout, *log_, settings_.counters);
    rows_.emplace(
      settings_.statements, *log_, *timeouts_, settings_.cancelled,
      [this](const failure& why) { stop_by(why); }, settings_.clock,
      settings_.limits);
    return {
      [this](begin& b) { on_begin(b); },
      [this](arrived& a) { on_arrived(a); },
      [this](repaid) {
        rows_->on_repaid();
        advance();
      },
      [this](calls_ended) {
        rows_->collect(now());
        advance();
      },
      [this](settled_rows& s) { on_settled(s); },
      [this](const served_rows& s) { on_served(s); },
      [this](const leases_lost& l) { on_lost(l); },
      [this](const row_cancelled& c) { on_cancelled(c.id); },
      [this](supervise s) { on_timer(s.what); },
      [this](drain_work d) { on_drain(d); },
    };
  }

private:
  void on_begin(begin& b) {
    parts_ = std::move(b);
    rows_->begin(parts_.line, parts_.ends);
    // By a message, which comes after all rows that the source has sent.
    on_down(self_, parts_.source, [this](const caf::error&) {
      tell(self_, supervisor{self_}, supervise{stage::source_ended});
    });
    if (is_draining_) {
      give_up_outcomes(false);
      tell(self_, parts_.claimer, drain{});
    } else if (!parts_.line)
      tell(self_, parts_.claimer, credit{of().settings.workers});
    advance();
  }

  // -- rows come --------------------------------------------------------------

  void on_arrived(const arrived& a) {
    tell(self_, parts_.leaseholder, rows_->on_arrived(a, now()));
    advance();
  }

  /// Starts what may start, releases what has to go, asks for more.
  void advance() {
    if (rows_->has_begun())
      feed();
    watch_waits();
    if (!is_draining_ || !has_source_ended_ || rows_->held() > 0)
      return;
    settings_.on_end(stopped_by_);
    self_->quit();
  }

  void feed() {
    if (rows_->start(now()))
      watch_calls();
    if (rows_->take_recall())
      tell(self_, parts_.claimer, recall{creditor{supervisor{self_}}});
    if (auto ends = rows_->take_ends(); !ends.empty())
      tell(self_, parts_.leaseholder, finish{std::move(ends)});
    if (rows_->is_over_ceiling() && !std::exchange(is_over_, true))
      arm(stage::ceiling, ceiling_time);
    if (!is_draining_)
      if (const auto more = rows_->take_credit())
        tell(self_, parts_.claimer, credit{more});
    auto& counters = *settings_.counters;
    counters.set<&queue_snapshot::held>(rows_->held());
    counters.set<&queue_snapshot::in_work>(rows_->with_workers());
  }

  // -- rows end ---------------------------------------------------------------

  void stop_for_cleanup(const std::string& id) {
    if (const auto call = parts_.workers ? parts_.workers->find(id) : 0)
      parts_.workers->stop(call, stop_reason::cleaning_up);
  }

  /// The control table names the job at every poll until it has ended.
  void on_cancelled(const std::string& id) {
    if (id.ends_with(cleanup_suffix))
      return stop_for_cleanup(id.substr(0, id.size() - cleanup_suffix.size()));
    const auto call = parts_.workers ? parts_.workers->find(id) : 0;
    if (call == 0) {
      rows_->on_cancelled(id);
      return advance();
    }
    if (!settings_.cancelled->add(call))
      return;
    // A call that has ended meanwhile would never take the entry out again.
    if (!parts_.workers->runs(call))
      return settings_.cancelled->forget(call);
    log_->cancelled_while_running(id);
    parts_.workers->stop(call, stop_reason::cancelled);
  }

  void stop_by(const failure& why) {
    if (stopped_by_)
      return;
    stopped_by_ = why;
    settings_.on_stop();
  }

  void on_settled(const settled_rows& s) {
    const bool has_freed_key = rows_->on_settled(s, now());
    if (s.are_delayed)
      return advance();
    bool due_again = false;
    for (const auto& end : s.ends)
      due_again |= comes_back(end);
    // A claim that came before the end of a FIFO group's row found none.
    due_again |= of().description.is_fifo() && rows_->held() == 0;
    // The next job of each settled key may run now.
    due_again |= of().settings.ordered_by_key && has_freed_key;
    advance();
    look_again(due_again);
  }

  /// Rows of the sessions that keep them, which have settled them already.
  void on_served(const served_rows& s) {
    bool due_again = false;
    for (const auto& end : s.back)
      due_again |= comes_back(end);
    for (const auto d : s.overdue)
      timeouts_->on_end(d);
    if (s.stopped_by)
      stop_by(*s.stopped_by);
    watch_waits();
    look_again(due_again);
  }

  /// @returns true when the row is due at once. A delayed retry that is due
  ///          before the next poll gets a wake of its own.
  bool comes_back(const settlement& end) {
    if (is_delayed(end.what) && !is_draining_
        && end.delay < of().poll_interval()) {
      const auto due = now() + end.delay;
      wakes_.insert(due - due.time_since_epoch() % wake_step + wake_step);
    }
    return end.what == event::release
           || (end.what == event::retry && end.delay == duration::zero());
  }

  void look_again(bool is_due) {
    if (is_due && !is_draining_)
      tell(self_, parts_.claimer, wake{});
  }

  void wake_for_retries() {
    const auto later = wakes_.upper_bound(now());
    look_again(later != wakes_.begin());
    wakes_.erase(wakes_.begin(), later);
  }

  // -- time -------------------------------------------------------------------

  void on_timer(stage what) {
    switch (what) {
      case stage::calls_begin: return watch_calls();
      case stage::timeouts: return look_at_calls();
      case stage::gathered: help_workers(); break;
      case stage::ceiling:
        is_over_ = false;
        rows_->collect(now());
        rows_->release_excess();
        break;
      case stage::waits:
        wait_timers_.on_fired();
        wake_for_retries();
        rows_->on_time(now());
        break;
      case stage::drain_timeout: return ask_to_end();
      case stage::grace: abandon(); break;
      case stage::source_ended: has_source_ended_ = true; break;
    }
    advance();
  }

  void watch_calls() {
    if (const auto wait = timeouts_->watch())
      arm(stage::timeouts, *wait);
    if (parts_.line && parts_.line->gathers() && !std::exchange(helping_, true))
      arm(stage::gathered, 1ms);
  }

  void look_at_calls() {
    if (const auto wait = timeouts_->look(*parts_.workers, now()))
      arm(stage::timeouts, *wait);
  }

  void help_workers() {
    helping_ = false;
    rows_->collect(now());
    parts_.line->help();
    watch_calls();
  }

  /// Arms a timer for the next row whose time to start comes by itself,
  /// here or in the table.
  void watch_waits() {
    const auto next = std::min(
      rows_->next_due(), wakes_.empty() ? instant::max() : *wakes_.begin());
    if (wait_timers_.add(next))
      arm(stage::waits, next - now());
  }

  void on_lost(const leases_lost& l) {
    rows_->on_lost(l.deliveries);
    advance();
  }

  // -- the end ----------------------------------------------------------------

  void on_drain(drain_work d) {
    if (!std::exchange(is_draining_, true)) {
      rows_->on_drain();
      give_up_outcomes(false);
      tell(self_, parts_.claimer, drain{});
      arm(stage::drain_timeout, of().settings.drain_timeout);
    }
    if (d.at_once)
      ask_to_end();
    advance();
  }

  void ask_to_end() {
    if (std::exchange(has_asked_to_end_, true))
      return;
    if (parts_.workers)
      parts_.workers->stop_all(stop_reason::draining);
    arm(stage::grace, settings_.grace);
  }

  void give_up_outcomes(bool also_locked) {
    if (parts_.leaseholder)
      tell(self_, parts_.leaseholder, drain_work{.at_once = also_locked});
  }

  /// The handlers that did not end are left to themselves; their rows go back.
  void abandon() {
    give_up_outcomes(true);
    if (!parts_.workers)
      return;
    for (const auto& d : parts_.workers->abandon())
      log_->abandoned(*d);
    rows_->collect(now());
    timeouts_->forget();
  }

  const subscription& of() const { return settings_.statements->of(); }
  instant now() const { return steady_now(self_); }

  template <class Duration>
  void arm(stage what, Duration in) {
    const auto wait = std::chrono::duration_cast<duration>(in);
    tell_after(self_, supervisor{self_}, std::max(wait, duration{1ms}),
               supervise{what});
  }

  supervisor::pointer self_;
  supervisor_settings settings_;
  begin parts_;
  std::optional<delivery_log> log_;
  std::optional<call_timeouts> timeouts_;
  std::optional<lease_flow> rows_; ///< stays empty where sessions keep the rows
  std::set<instant> wakes_;        ///< when delayed retries are due
  bool is_draining_ = false;
  bool has_asked_to_end_ = false; ///< the running handlers
  bool has_source_ended_ = false; ///< no rows come any more
  pending_timers wait_timers_;    ///< for `stage::waits`
  bool helping_ = false;          ///< the timer for `stage::gathered` is armed
  bool is_over_ = false;          ///< the timer for `stage::ceiling` is armed
  std::optional<failure> stopped_by_;
};

} // namespace

supervisor spawn_supervisor(caf::actor_system& sys,
                            supervisor_settings settings) {
  return spawn_state<supervisor_state>(sys, std::move(settings));
}

} // namespace inbox::actors
