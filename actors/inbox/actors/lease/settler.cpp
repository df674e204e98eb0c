#include "inbox/actors/lease/settler.hpp"

#include <map>
#include <ranges>

#include "inbox/actors/random.hpp"
#include "inbox/decisions/delayed_outcomes.hpp"
#include "inbox/decisions/settle.hpp"
#include "inbox/store/lock_waits.hpp"

namespace inbox::actors {

namespace {

/// The wait before a settlement that failed for a passing reason is tried
/// again; doubled at each failure in a row. Its lease bounds the tries.
constexpr backoff retry_wait{100ms, 2.0, 2s, 0.2};
/// Most locks on a job's row last for a moment. So a job that was skipped joins
/// the next batches, before it is set aside.
constexpr backoff locked_wait{1ms, 2.0, 20ms, 0.2};
constexpr std::uint32_t most_skips = 6;
/// A database may let a new batch wait longer than other writes. Once that was
/// in vain, the queue's batches do not for so long.
constexpr duration short_waits_period = 1s;

class settler_state {
public:
  using interface_type = settler;
  static inline const char* name = "inbox.settler";

  explicit settler_state(settler::pointer self) : self_{self} {}

  settler::behavior_type start(settler_settings settings, lender pool,
                               supervisor work) {
    settings_ = std::move(settings);
    pool_ = std::move(pool);
    work_ = std::move(work);
    return {
      [this](const want& w) { on_want(w); },
      [this](drain) { on_drain(); },
      [this](settle_now& s) { on_settle(s); },
      [this](const lent& l) { on_lent(l); },
      [this](const not_lent& n) { on_not_lent(n); },
      [this](trip_done& t) { on_done(t); },
      [this](tick) { on_tick(); },
      [this](leave) { on_leave(); },
    };
  }

private:
  /// A session in hand and the trips on it.
  struct loan {
    loan_number number = 0;
    trip_runner on;
    std::uint32_t in_flight = 0;
    std::uint32_t trips = 0; ///< so far
    bool lost = false;
  };

  void on_want(const want& w) {
    claimer_ = w.asks;
    batch_.claims.push_back(w.order);
    go_on_soon();
  }

  /// Claims that have not left yet come back empty.
  void on_drain() {
    for (const auto& order : std::exchange(batch_.claims, {}))
      tell(self_, claimer_, claimed{order, order.limit, 0});
    tell(self_, pool_, withdraw{claim_ticket, borrower{self_}});
  }

  void on_settle(settle_now& s) {
    keeper_ = std::move(s.keeper);
    auto& waiting = s.are_unknown ? batch_.read_backs : batch_.ends;
    waiting.append_range(std::views::as_rvalue(s.ends));
    go_on_soon();
  }

  /// Sends only after the messages that wait in the mailbox are read, so that
  /// settlements and the claim they make room for leave in one trip.
  void go_on_soon() {
    if (std::exchange(going_, true))
      return;
    tell(self_, settler{self_}, leave{});
  }

  void on_leave() {
    going_ = false;
    go_on();
  }

  /// Sends what may leave on the sessions in hand, asks for one more where
  /// none is free, and returns those that have nothing to do.
  void go_on() {
    while (auto* on = is_ready() ? free_loan() : nullptr)
      send(*on);
    end_idle_loans();
    if (is_ready())
      ask();
  }

  /// Whether a trip waits, and may leave beside those in flight.
  bool is_ready() const {
    std::uint32_t in_flight = 0;
    for (const auto& l : loans_)
      in_flight += l.in_flight;
    return in_flight < settings_.sessions * settings_.trips_on_session
           && (batch_.has_settlements() || !batch_.claims.empty());
  }

  loan* free_loan() {
    for (auto& l : loans_)
      if (!l.lost && l.in_flight < trips_allowed() && l.trips < trips_on_loan)
        return &l;
    return nullptr;
  }

  /// A second trip queues behind a running one only when it settles and claims.
  /// With one of the two it waits for the other, which mostly comes while the
  /// trip runs: together they cost one commit.
  std::uint32_t trips_allowed() const {
    return batch_.has_settlements() && !batch_.claims.empty()
             ? settings_.trips_on_session
             : 1;
  }

  void send(loan& l) {
    auto request = batch_.take(settings_.most);
    request.statements = settings_.statements;
    request.locks = lock_rule::brief;
    if (steady_now(self_) < short_waits_until_)
      request.lock_wait = store::brief_lock_wait;
    ++l.in_flight;
    ++l.trips;
    tell(self_, l.on,
         run_trip{l.number, std::move(request), borrower{self_},
                  row_sink{work_}, settings_.leases_runs});
  }

  void end_idle_loans() {
    std::erase_if(loans_, [this](const loan& l) {
      if (l.in_flight > 0)
        return false;
      tell(self_, pool_, end_loan{l.number, !l.lost});
      return true;
    });
  }

  /// Borrows a session for what waits: to settle comes before to claim.
  void ask() {
    const bool settles = batch_.has_settlements();
    auto& asked = settles ? settle_asked_ : claim_asked_;
    if (asked || (!settles && settle_asked_)
        || loans_.size() >= settings_.sessions)
      return;
    asked = true;
    tell(self_, pool_,
         borrow{settles ? settle_ticket : claim_ticket,
                settles ? loan_purpose::settle : loan_purpose::claim,
                borrower{self_}});
  }

  void on_lent(const lent& l) {
    (l.ticket == settle_ticket ? settle_asked_ : claim_asked_) = false;
    loans_.push_back({l.loan, l.on});
    go_on();
  }

  /// Settlements are refused only when the pool closes; claims also while no
  /// session can be had.
  void on_not_lent(const not_lent& n) {
    (n.ticket == settle_ticket ? settle_asked_ : claim_asked_) = false;
    for (const auto& order : std::exchange(batch_.claims, {}))
      tell(self_, claimer_, claim_failed{order, n.why});
    if (n.ticket == settle_ticket)
      give_up(n.why);
  }

  void give_up(const failure& why) {
    settled_rows all;
    all.ends = std::exchange(batch_.ends, {});
    all.ends.append_range(std::exchange(batch_.read_backs, {}));
    for (const auto& end : all.ends)
      all.results.push_back({end.delivery, settled::how::failed, why, {}});
    tell(self_, work_, std::move(all));
  }

  void on_done(trip_done& t) {
    for (auto& l : loans_)
      if (l.number == t.loan) {
        --l.in_flight;
        l.lost = l.lost || t.result.session_lost;
      }
    if (t.claim)
      pass_on_claim(t);
    note_lock_waits(t.result.settlements);
    go_on(); // the session first: what follows can wait
    settled_rows over;
    over.ends.reserve(t.ends.size());
    over.results.reserve(t.ends.size());
    for (std::size_t i = 0; i < t.ends.size(); ++i)
      sort_out(t.ends[i], t.result.settlements[i], false, over);
    for (std::size_t i = 0; i < t.read_back.size(); ++i)
      sort_out(t.read_back[i], t.result.read_backs[i], true, over);
    if (!over.ends.empty())
      tell(self_, work_, std::move(over));
    if (!delayed_.ends.empty())
      tell(self_, keeper_, std::exchange(delayed_, {}));
    go_on();
  }

  void note_lock_waits(std::span<const settled> results) {
    const auto has_waited = [](const settled& result) {
      return result.why && result.why->code() == errc::busy
             && !result.was_skipped;
    };
    if (std::ranges::none_of(results, has_waited))
      return;
    if (const auto now = steady_now(self_); now >= short_waits_until_)
      short_waits_until_ = now + short_waits_period;
  }

  void pass_on_claim(const trip_done& t) {
    if (t.result.claim && !*t.result.claim)
      return tell(self_, claimer_,
                  claim_failed{*t.claim, t.result.claim->error()});
    settings_.counters->on_claim(t.claim_rows, t.claim_asked);
    tell(self_, claimer_,
         claimed{*t.claim, t.claim_asked, t.claim_rows, t.first_due, false,
                 t.since, t.claimed, t.ends.empty()});
  }

  /// A result is final, or the settlement goes on: read back when its outcome
  /// is unknown and can be told, written when the read-back found it was not,
  /// tried again while its lease runs when the reason passes. After a lock or a
  /// rejection it returns to the leaseholder.
  void sort_out(settlement& end, settled& result, bool read_back,
                settled_rows& over) {
    using how = settled::how;
    const bool passing = result.went == how::failed && result.why
                         && result.why->is_retryable();
    if (result.went == how::unknown
        && is_told_by_token(end, settings_.statements->description()))
      put_aside(std::move(end), true);
    else if (result.went == how::held)
      batch_.ends.push_back(std::move(end));
    else if (result.was_skipped && tries_[end.delivery] < most_skips
             && has_new_lease(end))
      put_aside(std::move(end), read_back, locked_wait);
    else if (keeper_ && !read_back
             && delayed_outcomes::takes(settings_.statements->of(), end,
                                        result))
      pass_on(end, result, delayed_);
    else if (passing && may_try_again(end))
      put_aside(std::move(end), read_back);
    else
      pass_on(end, result, over);
  }

  void pass_on(settlement& end, settled& result, settled_rows& list) {
    if (!tries_.empty())
      tries_.erase(end.delivery);
    list.ends.push_back(std::move(end));
    list.results.push_back(std::move(result));
  }

  /// While the lease runs nobody else takes the row, and a token that is gone
  /// makes the write change nothing.
  bool may_try_again(const settlement& end) const {
    return end.held && settings_.clock() < end.held->locked_until;
  }

  /// Nobody extends or reports the lease of a job that waits here, and each of
  /// the next round trips may be slow.
  bool has_new_lease(const settlement& end) const {
    const auto lease = settings_.statements->of().lease();
    return end.held
           && settings_.clock() + lease * 9 / 10 < end.held->locked_until;
  }

  void put_aside(settlement end, bool read_back,
                 const backoff& pause = retry_wait) {
    const auto wait = pause.delay(++tries_[end.delivery], random_part());
    (read_back ? aside_.read_backs : aside_.ends).push_back(std::move(end));
    if (!ticking_) {
      ticking_ = true;
      tell_after(self_, settler{self_}, wait, tick{});
    }
  }

  void on_tick() {
    ticking_ = false;
    batch_.ends.append_range(std::exchange(aside_.ends, {}));
    batch_.read_backs.append_range(std::exchange(aside_.read_backs, {}));
    go_on();
  }

  static constexpr std::uint64_t settle_ticket = 1;
  static constexpr std::uint64_t claim_ticket = 2;
  /// After so many trips a session goes back, for others to use (B18).
  static constexpr std::uint32_t trips_on_loan = 8;

  settler::pointer self_;
  settler_settings settings_;
  lender pool_;
  supervisor work_;
  claimer claimer_;
  outcome_keeper keeper_;
  settled_rows delayed_; ///< for `keeper_`, of the round trip that has ended
  settlement_batch batch_;
  std::vector<loan> loans_;
  instant short_waits_until_{};
  bool settle_asked_ = false;
  bool claim_asked_ = false;
  bool ticking_ = false;
  bool going_ = false;     ///< a `leave` is under way
  settlement_batch aside_; ///< waits to be tried again
  std::map<delivery_number, std::uint32_t> tries_;
};

} // namespace

settler spawn_settler(caf::actor_system& sys, settler_settings settings,
                      lender pool, supervisor work) {
  return spawn_state<settler_state>(sys, std::move(settings), std::move(pool),
                                    std::move(work));
}

} // namespace inbox::actors
