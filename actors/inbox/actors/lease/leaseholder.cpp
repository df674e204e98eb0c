#include "inbox/actors/lease/leaseholder.hpp"

#include "inbox/decisions/delayed_outcomes.hpp"
#include "inbox/decisions/write_book.hpp"

namespace inbox::actors {

namespace {

/// A queue writes the progress of its jobs this often at most.
constexpr duration progress_interval = 250ms;

/// Ticks that are not numbered by `arm`, which counts from 1.
constexpr std::uint64_t channel_tick = 0;
constexpr auto progress_tick = ~std::uint64_t{0};

/// Extensions, fenced writes and delayed outcomes borrow a connection each, so
/// that a slow write delays no extension. These are their tickets.
constexpr std::uint64_t for_extensions = 0;
constexpr std::uint64_t for_writes = 1;
constexpr std::uint64_t for_outcomes = 2;

class leaseholder_state {
public:
  using interface_type = leaseholder;
  static inline const char* name = "inbox.leaseholder";

  explicit leaseholder_state(leaseholder::pointer self) : self_{self} {}

  ~leaseholder_state() {
    if (channel_)
      channel_->close();
    writes_.fail_all();
  }

  leaseholder::behavior_type start(leaseholder_settings settings,
                                   session_pool pool, settler to,
                                   supervisor work) {
    settings_ = std::move(settings);
    pool_ = std::move(pool);
    settler_ = std::move(to);
    work_ = std::move(work);
    book_.emplace(settings_.statements->of().lease());
    outcomes_.emplace(settings_.statements->of(), *book_);
    channel_ = settings_.statements->of().channel;
    if (channel_)
      channel_->open([self = leaseholder{self_}] {
        tell_anonymously(self, tick{channel_tick});
      });
    return {
      [this](hold& h) { on_hold(h); },
      [this](finish& f) { on_finish(f); },
      [this](drain_work order) { on_drain(order); },
      [this](settled_rows& failed) { on_delayed(failed); },
      [this](const lent& l) { on_lent(l); },
      [this](const not_lent& n) { on_not_lent(n); },
      [this](trip_done& t) { on_trip_done(t); },
      [this](tick t) { on_tick(t); },
    };
  }

private:
  void on_hold(hold& h) {
    for (auto& r : h.rows)
      if (r.held)
        book_->hold(r.delivery, std::move(r.id), *r.held, h.since);
    if (writes_.next_due())
      ask_if_due(steady_now(self_));
    arm();
  }

  void on_finish(finish& f) {
    std::vector<settlement> ready;
    ready.reserve(f.ends.size());
    if (channel_)
      channel_->complete(f.ends);
    const auto now = steady_now(self_);
    for (auto& end : f.ends)
      if (outcomes_->replace(end, now))
        arm();
      else if (auto filled = book_->finish(std::move(end)))
        ready.push_back(std::move(*filled));
    pass_on(std::move(ready));
  }

  void pass_on(std::vector<settlement> ready, bool are_unknown = false) {
    if (!ready.empty())
      tell(self_, settler_,
           settle_now{std::move(ready), outcome_keeper{leaseholder{self_}},
                      are_unknown});
  }

  void on_drain(drain_work order) {
    outcomes_->give_up(order.at_once);
    ask_if_due(steady_now(self_));
  }

  void on_delayed(settled_rows& failed) {
    const auto now = steady_now(self_);
    report(outcomes_->add(
      {.ends = std::move(failed.ends), .results = std::move(failed.results)},
      now));
    ask_if_due(now);
    arm();
  }

  void report(delayed_outcomes::news news) {
    pass_on(std::move(news.unknown), true);
    for (auto* list : {&news.delayed, &news.ended})
      if (!list->ends.empty())
        tell(self_, work_,
             settled_rows{.ends = std::move(list->ends),
                          .results = std::move(list->results),
                          .are_delayed = list == &news.delayed});
  }

  /// Takes what handlers have submitted. After a write of progress, further
  /// reports gather in the channel for an interval.
  void on_channel(bool is_interval_over) {
    writes_.add(channel_->take_writes());
    progress_rests_ = progress_rests_ && !is_interval_over;
    if (!progress_rests_ && channel_->has_progress()) {
      writes_.add(channel_->take_progress());
      progress_rests_ = true;
      tell_after(self_, leaseholder{self_}, progress_interval,
                 tick{progress_tick});
    }
    ask_if_due(steady_now(self_));
  }

  void on_tick(tick t) {
    if (t.timer == channel_tick || t.timer == progress_tick)
      return on_channel(t.timer == progress_tick);
    if (t.timer != timer_)
      return;
    armed_.reset();
    const auto now = steady_now(self_);
    wait_for_writer(now);
    note_lateness(now); // first, because a lost lease is no longer due
    tell_lost(now);
    ask_if_due(now);
    arm();
  }

  /// Where one lock serves all writes, nobody can claim a job while its
  /// extension waits for that lock, or behind another write that does.
  void wait_for_writer(instant now) {
    const auto lease = settings_.statements->of().lease();
    if (settings_.one_writer && asked_[for_extensions]
        && now - extensions_asked_ > lease / 10)
      book_->keep_until(now + lease / 4);
  }

  void ask_if_due(instant now) {
    if (!asked_[for_extensions])
      extensions_asked_ = now;
    for (const auto ticket : {for_extensions, for_writes, for_outcomes})
      if (next_due(ticket).value_or(instant::max()) <= now
          && !std::exchange(asked_[ticket], true))
        tell(self_, pool_, borrow{ticket, purpose_of(ticket), borrower{self_}});
  }

  loan_purpose purpose_of(std::uint64_t ticket) const {
    return ticket == for_outcomes && !outcomes_->is_isolating()
             ? loan_purpose::retry
             : loan_purpose::extend;
  }

  std::optional<instant> next_due(std::uint64_t ticket) const {
    if (ticket == for_extensions)
      return book_->next_due();
    return ticket == for_writes ? writes_.next_due() : outcomes_->next_due();
  }

  void on_lent(const lent& l) {
    trip request;
    request.statements = settings_.statements;
    request.locks = lock_rule::brief;
    const auto now = steady_now(self_);
    wait_for_writer(now);
    if (l.ticket == for_extensions) {
      request.extensions = book_->take_due(now, settings_.chunk);
      request.lock_wait = duration::zero(); // a blocked job stays held
      request.expects_failure = book_->expects_failure();
    } else if (l.ticket == for_outcomes) {
      request.settlements = outcomes_->take(now);
      request.locks = lock_rule::skip;
      if (!outcomes_->should_wait())
        request.lock_wait = duration::zero();
    } else {
      writes_.add(channel_->take_writes());
      for (const auto job :
           writes_.take(*book_, now, settings_.chunk, request.checkpoints))
        channel_->forget(job);
    }
    if (request.empty()) {
      asked_[l.ticket] = false;
      tell(self_, pool_, end_loan{l.loan, true});
      arm();
      return;
    }
    tickets_[l.loan] = l.ticket;
    tell(self_, l.on, run_trip{l.loan, std::move(request), borrower{self_}});
  }

  /// Outcomes are refused a connection only when the pool closes.
  void on_not_lent(const not_lent& n) {
    if (n.ticket == for_outcomes)
      return;
    asked_[n.ticket] = false;
    if (n.ticket == for_writes)
      writes_.fail_waiting(n.why);
    arm();
  }

  void on_trip_done(trip_done& t) {
    const auto ticket = tickets_[t.loan];
    tickets_.erase(t.loan);
    const auto now = steady_now(self_);
    wait_for_writer(now);
    asked_[ticket] = false;
    tell(self_, pool_, end_loan{t.loan, !t.result.session_lost});
    if (ticket == for_outcomes)
      report(outcomes_->on_written(
        {.ends = std::move(t.ends), .results = std::move(t.result.settlements)},
        now));
    else
      pass_on(book_->on_extended(ticket == for_writes ? t.result.checkpoints
                                                      : t.result.extensions,
                                 t.since, now));
    if (ticket == for_writes)
      writes_.on_written(t.result.checkpoints, now);
    tell_lost(now);
    ask_if_due(now); // a chunk may have been left out
    arm();
  }

  void tell_lost(instant now) {
    auto lost = book_->take_lost(now);
    if (!lost.empty())
      tell(self_, work_, leases_lost{std::move(lost)});
  }

  /// How far behind its time the next extension is, the worst so far (B17).
  void note_lateness(instant now) {
    const auto due = book_->next_due();
    if (!due || *due > now)
      return;
    const auto late = std::chrono::duration_cast<duration>(now - *due).count();
    auto& counters = *settings_.counters;
    const auto worst = counters.get<&queue_snapshot::extension_lateness>();
    if (const auto now_late = static_cast<std::uint64_t>(late);
        now_late > worst)
      counters.set<&queue_snapshot::extension_lateness>(now_late);
  }

  /// Keeps one timer armed for the next due instant. While a session is asked
  /// for, expiries are still looked at.
  void arm() {
    auto due = book_->next_due();
    for (const auto ticket : {for_writes, for_outcomes})
      if (const auto retry = next_due(ticket); retry && !asked_[ticket])
        due = std::min(due.value_or(instant::max()), *retry);
    if (!due || (armed_ && *armed_ <= *due))
      return;
    armed_ = *due;
    const auto wait = *due - steady_now(self_);
    tell_after(
      self_, leaseholder{self_},
      std::max(std::chrono::duration_cast<duration>(wait),
               asked_[for_extensions] ? duration{10ms} : duration{1ms}),
      tick{++timer_});
  }

  leaseholder::pointer self_;
  leaseholder_settings settings_;
  session_pool pool_;
  settler settler_;
  supervisor work_;
  std::optional<lease_book> book_;
  std::optional<delayed_outcomes> outcomes_;
  std::shared_ptr<job_channel> channel_; ///< null if the table needs none
  write_book writes_;
  bool progress_rests_ = false; ///< a `progress_tick` is under way
  std::optional<instant> armed_;
  std::uint64_t timer_ = 0;
  std::array<bool, 3> asked_{}; ///< by ticket: a loan is asked for, or in use
  instant extensions_asked_{};
  std::map<loan_number, std::uint64_t> tickets_; ///< of the loans in use
};

} // namespace

leaseholder spawn_leaseholder(caf::actor_system& sys,
                              leaseholder_settings settings, session_pool pool,
                              settler to, supervisor work) {
  return spawn_state<leaseholder_state>(
    sys, std::move(settings), std::move(pool), std::move(to), std::move(work));
}

} // namespace inbox::actors
