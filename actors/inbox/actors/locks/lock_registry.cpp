#include "inbox/actors/locks/lock_registry.hpp"

#include "inbox/actors/locks/waiting_sessions.hpp"

namespace inbox::actors {

namespace {

using shared_work = std::shared_ptr<session_work>;

/// Workers that become idle together share one wake.
constexpr duration shortest_claim_wait = 5ms;

class lock_registry_state {
public:
  using interface_type = lock_registry;
  static inline const char* name = "inbox.lock_registry";

  explicit lock_registry_state(lock_registry::pointer self) : self_{self} {}

  lock_registry::behavior_type
  start(std::shared_ptr<const session_work::settings> of, session_pool pool,
        supervisor work) {
    of_ = std::move(of);
    waiting_.emplace(of_->book);
    pool_ = std::move(pool);
    supervisor_ = std::move(work);
    return {
      [this](serve_by& by) { on_begin(by); },
      [this](const want& w) { on_want(w); },
      [this](drain) { on_drain(); },
      [this](const lent& l) { on_lent(l); },
      [this](const not_lent& n) { on_not_lent(n); },
      [this](trip_done& t) { on_done(t); },
      [this](session_news& n) { pass_on(std::move(n)); },
      [this](session_over& o) { on_rest(std::move(o.work)); },
      [this](const set_paused& order) {
        of_->book->is_paused = pauses_.apply(order);
      },
      [this](tick) {
        ticking_ = false;
        take_up();
      },
    };
  }

private:
  void on_begin(serve_by& by) {
    threads_ = std::move(by.threads);
    const lock_registry me{self_};
    threads_->report_to(
      [me](session_news n) { tell_anonymously(me, std::move(n)); },
      [me](shared_work w) {
        tell_anonymously(me, session_over{std::move(w)});
      });
  }

  // -- a claim gets a session -------------------------------------------------

  void on_want(const want& w) {
    claimer_ = w.asks;
    orders_[w.order.number] = w.order;
    tell(self_, pool_,
         borrow{w.order.number, loan_purpose::hold, borrower{self_}});
  }

  void on_lent(const lent& l) {
    const auto order = orders_.extract(l.ticket);
    // It may have waited for long, and the queue is paused by now.
    if (order.empty() || draining_ || of_->book->is_paused
        || !of_->book->has_room_beside(
          of_->counters->get<&queue_snapshot::held>(), steady_now(self_))) {
      tell(self_, pool_, end_loan{l.loan, true});
      if (!order.empty())
        answer_unclaimed(order.mapped());
      return end_if_done();
    }
    ++out_;
    start_on(std::make_shared<session_work>(of_, order.mapped(), l,
                                            steady_now(self_)));
  }

  void on_not_lent(const not_lent& n) {
    if (const auto order = orders_.extract(n.ticket); order.empty())
      return;
    else if (draining_)
      answer_unclaimed(order.mapped());
    else
      tell(self_, claimer_, claim_failed{order.mapped(), n.why});
    end_if_done();
  }

  void answer_unclaimed(const claim_order& order) {
    tell(self_, claimer_, claimed{order, order.limit, 0});
  }

  /// A worker takes the session, with rows that have waited or to claim some.
  void start_on(shared_work work) {
    count_idle(-1);
    if (work->has_rows())
      tell(self_, supervisor_, supervise{supervise::stage::calls_begin});
    threads_->serve(std::move(work));
  }

  // -- a session rests --------------------------------------------------------

  /// Its worker is done with it. Rows that nobody will run, or whose handler
  /// was left to itself, go back first.
  void on_rest(shared_work work) {
    if (!work->has_rows())
      give_up(*work);
    else if (draining_)
      give_back(std::move(work));
    else
      wait(std::move(work));
  }

  void give_up(session_work& work) {
    free_worker(work);
    tell(self_, pool_, work.end_session());
    --out_;
    arm_claim(work.since());
    end_if_done();
  }

  /// No session holds the rows that claims have skipped, so only a new claim
  /// finds them when they are due. One may have become due after the session
  /// that began at `since` had skipped it.
  void arm_claim(instant since) {
    std::unique_lock guard{of_->book->mutex};
    const auto& locks = of_->book->locks;
    const auto due = of_->book->cursor.next_claim(
      locks.last_freed() >= since ? locks.last_freed() : locks.next_due());
    guard.unlock();
    const auto now = steady_now(self_);
    if (!due || draining_
        || (now < claims_at_
            && claims_at_ <= std::max(*due, now + shortest_claim_wait)))
      return;
    claims_at_ = std::max(*due, now + shortest_claim_wait);
    tell_after(self_, claimer_, claims_at_ - now, wake{});
  }

  /// The claimer may use its worker for another session.
  void free_worker(session_work& work) {
    count_idle(1);
    if (auto free = work.free_worker())
      tell(self_, claimer_, std::move(*free));
  }

  void count_idle(int more) {
    const std::lock_guard guard{of_->book->mutex};
    of_->book->idle += static_cast<std::uint32_t>(more);
  }

  // -- rows that are in work elsewhere, or wait for their time ----------------

  /// Its worker may use another session meanwhile. But rows of one partition
  /// key would take every session then, and so their workers wait with them.
  void wait(shared_work work) {
    work->is_behind() ? count_idle(1) : free_worker(*work);
    waiting_->add(std::move(work));
    take_up();
  }

  void take_up() {
    for (auto& work : waiting_->take(steady_now(self_), draining_)) {
      if (!draining_ && !work->has_ended() && work->may_begin()) {
        start_on(std::move(work));
        continue;
      }
      count_idle(-1);
      give_back(std::move(work));
    }
    arm();
  }

  /// The rows return as they were, and then their session does.
  void give_back(shared_work work) {
    work->release();
    send_trip(std::move(work));
  }

  /// The session's actor runs it, since every worker may be stuck in a handler.
  void send_trip(shared_work work) {
    const auto& on = work->session();
    tell(self_, on.on,
         run_trip{on.loan, work->next_trip(false, steady_now(self_)),
                  borrower{self_}});
    trips_[on.loan] = std::move(work);
  }

  void on_done(trip_done& t) {
    const auto found = trips_.extract(t.loan);
    if (found.empty())
      return;
    trip request;
    request.settlements = std::move(t.ends);
    auto work = std::move(found.mapped());
    const bool again = work->on_trip(request, std::move(t.result),
                                     steady_now(self_));
    pass_on(work->news());
    again ? send_trip(std::move(work)) : on_rest(std::move(work));
  }

  void arm() {
    const auto now = steady_now(self_);
    const auto look = waiting_->next_look(now);
    if (look && !std::exchange(ticking_, true))
      tell_after(self_, lock_registry{self_}, *look - now, tick{});
  }

  // -- what the others hear ---------------------------------------------------

  void pass_on(session_news n) {
    if (n.first && n.first->rows > 0)
      tell(self_, supervisor_, supervise{supervise::stage::calls_begin});
    if (n.first)
      tell(self_, claimer_, *n.first);
    if (n.failed)
      tell(self_, claimer_, std::move(*n.failed));
    if (n.has_step)
      tell(self_, claimer_, poll{poll::timer::worker});
    if (!n.served.empty())
      tell(self_, supervisor_, std::move(n.served));
    if (!n.frees_keys)
      return;
    take_up();
    if (!draining_ && of_->statements->description().kind() == form::advisory)
      tell(self_, claimer_, wake{});
  }

  // -- the end ----------------------------------------------------------------

  void on_drain() {
    draining_ = true;
    for (const auto& [number, order] : orders_)
      tell(self_, pool_, withdraw{number, borrower{self_}});
    if (threads_)
      threads_->drain();
    take_up();
    end_if_done();
  }

  void end_if_done() {
    if (draining_ && out_ == 0 && orders_.empty())
      self_->quit();
  }

  lock_registry::pointer self_;
  std::shared_ptr<const session_work::settings> of_;
  session_pool pool_;
  supervisor supervisor_;
  claimer claimer_;
  std::shared_ptr<session_threads> threads_;
  pause_causes pauses_;
  std::map<std::uint64_t, claim_order> orders_; ///< without a session
  std::map<loan_number, shared_work> trips_;    ///< under way
  std::optional<waiting_sessions> waiting_;
  std::uint32_t out_ = 0; ///< sessions in hand
  instant claims_at_{};   ///< when `arm_claim` wakes the claimer
  bool ticking_ = false;
  bool draining_ = false;
};

} // namespace

lock_registry
spawn_lock_registry(caf::actor_system& sys,
                    std::shared_ptr<const session_work::settings> of,
                    session_pool pool, supervisor work) {
  return spawn_state<lock_registry_state>(sys, std::move(of), std::move(pool),
                                          std::move(work));
}

} // namespace inbox::actors
