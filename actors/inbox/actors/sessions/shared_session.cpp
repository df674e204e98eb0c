#include "inbox/actors/sessions/shared_session.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>

namespace inbox::actors {

namespace {

/// Trips of one commit. All of them wait for the last one.
constexpr std::size_t most_together = 32;

/// A commit is full with so many rows to settle or claim. Its own cost is then
/// small beside theirs.
constexpr std::size_t full_commit_rows = 1000;

/// Shared commits under way at once, unless the next one is full. With more,
/// fewer trips would share one.
constexpr std::uint32_t most_commits = 2;

/// A queue whose trip took longer has the next one by itself, and nobody waits
/// for a shared commit that does.
constexpr auto quick = 50ms;

bool settles(const run_trip& r) {
  return !r.request.settlements.empty() || !r.request.read_backs.empty();
}

std::size_t rows_of(const run_trip& r) {
  const auto& claim = r.request.claim;
  return r.request.settlements.size() + (claim ? claim->limit : 0);
}

/// Of a trip that gives up where it would wait for a lock.
loan_purpose purpose_of(const run_trip& r) {
  return settles(r) ? loan_purpose::settle : loan_purpose::quick_claim;
}

class shared_session_state {
public:
  using interface_type = shared_session;
  static inline const char* name = "inbox.shared_session";

  explicit shared_session_state(shared_session::pointer self) : self_{self} {}

  shared_session::behavior_type start(session_pool pool) {
    pool_ = std::move(pool);
    on_down(self_, pool_, [this](const caf::error&) { end(); });
    return {
      [this](const borrow& b) {
        tell(self_, b.asks, lent{b.ticket, ++loans_, shared_session{self_}});
      },
      [this](const withdraw& w) { on_withdraw(w); },
      [](end_loan) {},
      [this](run_trip& r) { on_trip(r); },
      [this](const lent& l) { on_lent(l); },
      [this](const not_lent& n) { on_not_lent(n); },
      [this](trip_done& t) { on_done(t); },
      [this](tick) { go_on(); },
    };
  }

private:
  /// Who waits for the trips on a loan.
  struct passengers {
    std::vector<borrower> all;
    bool share = false; ///< a commit
  };

  struct lone_trip {
    run_trip trip;
    bool waits = false; ///< for locks
  };

  void on_trip(run_trip& r) {
    // Results and children need a transaction of their own.
    const bool has_writes = std::ranges::any_of(
      r.request.settlements,
      [](const settlement& end) { return end.writes != nullptr; });
    if (slow_.contains(r.asks) || !r.request.read_backs.empty() || has_writes)
      leave_alone(std::move(r));
    else
      together_.push_back(std::move(r));
    // Sends only after the messages that wait in the mailbox are read.
    if (!std::exchange(going_, true))
      tell(self_, shared_session{self_}, tick{});
  }

  /// A queue that drains claims nothing more.
  void on_withdraw(const withdraw& w) {
    std::erase_if(together_, [&](const run_trip& r) { return call_off(r, w); });
    std::erase_if(alone_, [&](const auto& waiting) {
      const bool is_off = call_off(waiting.second.trip, w);
      if (is_off)
        tell(self_, pool_, withdraw{waiting.first, borrower{self_}});
      return is_off;
    });
  }

  /// Answers a trip without rows, if it is that queue's and only claims.
  bool call_off(const run_trip& r, const withdraw& w) {
    if (r.asks != w.asks || settles(r))
      return false;
    trip_done none;
    none.loan = r.loan;
    none.claim = r.request.claim;
    none.claim_asked = r.request.claim ? r.request.claim->limit : 0;
    tell(self_, r.asks, std::move(none));
    return true;
  }

  /// A claim first tries without waiting for locks, since another queue may
  /// have been at fault. One that waits leaves the last session free.
  void leave_alone(run_trip r, bool was_refused_alone = false) {
    const auto ticket = ++tickets_;
    const bool claim_waits = was_refused_alone && !settles(r);
    const bool waits = claim_waits || settles(r);
    ask(ticket, claim_waits ? loan_purpose::claim : purpose_of(r));
    alone_.emplace(ticket, lone_trip{std::move(r), waits});
  }

  void go_on() {
    going_ = false;
    if (asked_for_ || together_.empty())
      return;
    if (commits_ >= most_commits && next_commit().rows < full_commit_rows)
      return wait_for_a_commit();
    asked_for_ = std::ranges::min(together_
                                  | std::views::transform(purpose_of));
    ask(shared_ticket, *asked_for_);
  }

  struct commit_size {
    std::size_t trips = 0;
    std::size_t rows = 0;
  };

  commit_size next_commit() const {
    commit_size size;
    while (size.trips < std::min(together_.size(), most_together)
           && size.rows < full_commit_rows)
      size.rows += rows_of(together_[size.trips++]);
    return size;
  }

  /// Not for long: a trigger may take its time, while leases run out.
  void wait_for_a_commit() {
    const auto now = steady_now(self_);
    if (now >= overdue_at_) {
      for (auto& r : std::exchange(together_, {}))
        leave_alone(std::move(r));
    } else if (now >= ticks_at_) {
      ticks_at_ = overdue_at_;
      tell_after(self_, shared_session{self_}, ticks_at_ - now, tick{});
    }
  }

  void ask(std::uint64_t ticket, loan_purpose purpose) {
    tell(self_, pool_, borrow{ticket, purpose, borrower{self_}});
  }

  void on_lent(const lent& l) {
    const bool share = l.ticket == shared_ticket;
    const bool waits = alone_.contains(l.ticket) && alone_.at(l.ticket).waits;
    auto leaving = share ? take_together() : take_alone(l.ticket);
    if (leaving.empty()) // they were withdrawn
      return tell(self_, pool_, end_loan{l.loan, true});
    if (share) {
      ++commits_;
      overdue_at_ = steady_now(self_) + quick;
    }
    auto& with = under_way_[l.loan];
    with.share = share;
    for (const auto& r : leaving)
      with.all.push_back(r.asks);
    const auto on = caf::actor_cast<session>(l.on); // a pool lends no other
    tell(self_, on,
         run_trips{l.loan, std::move(leaving), borrower{self_}, waits});
    go_on();
  }

  std::vector<run_trip> take_alone(std::uint64_t ticket) {
    std::vector<run_trip> leaving;
    if (auto found = alone_.extract(ticket))
      leaving.push_back(std::move(found.mapped().trip));
    return leaving;
  }

  /// Those that only claim come last: they keep the turn of a group whose row
  /// may be in work elsewhere, until the commit.
  std::vector<run_trip> take_together() {
    asked_for_.reset();
    std::ranges::stable_partition(together_, settles);
    const auto count = next_commit().trips;
    const auto end = together_.begin() + static_cast<std::ptrdiff_t>(count);
    std::vector<run_trip> leaving{std::make_move_iterator(together_.begin()),
                                  std::make_move_iterator(end)};
    together_.erase(together_.begin(), end);
    return leaving;
  }

  /// Those that claim are refused while no session can be had, the others only
  /// when the pool closes.
  void on_not_lent(const not_lent& n) {
    for (auto& r : take_alone(n.ticket))
      refuse(r, n.why);
    if (n.ticket != shared_ticket)
      return;
    const auto purpose = *std::exchange(asked_for_, std::nullopt);
    for (auto& r : std::exchange(together_, {}))
      if (purpose_of(r) >= purpose)
        refuse(r, n.why);
      else
        together_.push_back(std::move(r));
    go_on();
  }

  void end() {
    const failure why{errc::closed, "the service has stopped"};
    for (auto& r : together_)
      refuse(r, why);
    self_->quit();
  }

  void refuse(run_trip& r, const failure& why) {
    trip_done done;
    done.loan = r.loan;
    done.claim = r.request.claim;
    done.result = all_failed(r.request, why);
    done.ends = std::move(r.request.settlements);
    done.read_back = std::move(r.request.read_backs);
    tell(self_, r.asks, std::move(done));
  }

  void on_done(trip_done& t) {
    tell(self_, pool_, end_loan{t.loan, !t.result.session_lost});
    const auto with = std::move(under_way_.extract(t.loan).mapped());
    commits_ -= with.share ? 1 : 0;
    if (!t.is_well || steady_now(self_) - t.since > quick)
      slow_.insert(with.all.begin(), with.all.end());
    else if (with.all.size() == 1)
      slow_.erase(with.all.front());
    for (auto& r : t.refused)
      leave_alone(std::move(r), with.all.size() == 1);
    go_on();
  }

  static constexpr std::uint64_t shared_ticket = 0;

  shared_session::pointer self_;
  session_pool pool_;
  std::vector<run_trip> together_;           ///< leave with the next commit
  std::map<std::uint64_t, lone_trip> alone_; ///< by their tickets
  /// Whose trips run by themselves: they were slow, or one was refused.
  std::set<borrower> slow_;
  std::map<loan_number, passengers> under_way_;
  std::optional<loan_purpose> asked_for_; ///< a session for `together_`
  std::uint32_t commits_ = 0;             ///< shared ones under way
  instant overdue_at_{};                  ///< the newest of them
  instant ticks_at_{};                    ///< the timer that was set last
  std::uint64_t tickets_ = shared_ticket;
  loan_number loans_ = 0;
  bool going_ = false; ///< a `tick` is under way
};

} // namespace

shared_session spawn_shared_session(caf::actor_system& sys, session_pool pool) {
  return spawn_state<shared_session_state>(sys, std::move(pool));
}

} // namespace inbox::actors
