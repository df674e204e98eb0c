#include "inbox/actors/sessions/session.hpp"

#include <algorithm>

#include "inbox/actors/sessions/parked_connections.hpp"
#include "inbox/decisions/low_water_mark.hpp"
#include "inbox/store/claims/record_runs.hpp"

namespace inbox::actors {

void live_count::add() {
  const std::lock_guard lock{mutex_};
  ++count_;
}

void live_count::remove() {
  const std::lock_guard lock{mutex_};
  if (--count_ == 0)
    none_.notify_all();
}

bool live_count::wait_for_none(duration at_most) {
  std::unique_lock lock{mutex_};
  return none_.wait_for(lock, at_most, [this] { return count_ == 0; });
}

namespace {

/// Runs what it is sent, one after another, blocking in the driver alone.
class session_state {
public:
  using interface_type = session;
  static inline const char* name = "inbox.session";

  explicit session_state(session::pointer self) : self_{self} {}

  ~session_state() {
    connection_.reset();
    if (place_.live)
      place_.live->remove();
  }

  session::behavior_type start(session_place place,
                               std::shared_ptr<connection> on,
                               clock_source clock) {
    place_ = std::move(place);
    connection_ = std::move(on);
    clock_ = std::move(clock);
    return {
      [this](open_session) { open(); },   [this](run_trip& r) { run(r); },
      [this](run_trips& r) { run(r); },   [this](const run_job& r) { run(r); },
      [this](close_session) { close(); },
    };
  }

private:
  void open() {
    tell(self_, place_.owner, session_opened{place_.slot, connection_->open()});
  }

  trip_result result_of(const trip& request) {
    return run_watched(place_.watches.get(), *connection_, request, clock_());
  }

  void run(run_trip& r) {
    const auto since = steady_now(self_);
    answer(r, result_of(r.request), since);
  }

  void run(run_trips& r) {
    trip_done over;
    over.loan = r.loan;
    over.since = steady_now(self_);
    if (r.waits)
      run_alone(r.trips.front(), over);
    else
      run_as_one(r, over);
    if (connection_->is_lost())
      over.result.session_lost = failure{errc::connection_lost, {}};
    tell(self_, r.asks, std::move(over));
  }

  void run_alone(run_trip& r, trip_done& over) {
    auto result = result_of(r.request);
    over.is_well = !(result.claim && !*result.claim)
                   && std::ranges::none_of(result.settlements, [](auto& s) {
                        return s.went == settled::how::failed;
                      });
    answer(r, std::move(result), over.since);
  }

  void run_as_one(run_trips& r, trip_done& over) {
    std::vector<const trip*> requests;
    for (const auto& t : r.trips)
      requests.push_back(&t.request);
    auto results = run_watched_as_one(place_.watches.get(), *connection_,
                                      requests, clock_());
    over.is_well = results.has_value();
    if (!results)
      over.refused = std::move(r.trips);
    else
      for (std::size_t i = 0; i < r.trips.size(); ++i)
        answer(r.trips[i], std::move((*results)[i]), over.since);
  }

  void answer(run_trip& r, trip_result result, instant since) {
    trip_done done;
    done.loan = r.loan;
    done.claim = r.request.claim;
    done.since = since;
    done.result = std::move(result);
    done.ends = std::move(r.request.settlements);
    done.read_back = std::move(r.request.read_backs);
    if (r.sink)
      hand_on_rows(r, done);
    tell(self_, r.asks, std::move(done));
  }

  /// Rows travel on their own, ahead of their count.
  void hand_on_rows(const run_trip& r, trip_done& done) {
    auto& claim = done.result.claim;
    if (!claim || !*claim)
      return;
    done.claim_asked = (*claim)->asked;
    done.claim_rows = static_cast<std::uint32_t>((*claim)->rows->size());
    done.claimed = (*claim)->rows;
    done.first_due = first_due(**claim, r.request.statements->description());
    const auto followers = lease_followers(r, **claim, done);
    if (done.claim_rows > 0)
      tell(self_, r.sink,
           arrived{.rows = std::move(**claim),
                   .since = done.since,
                   .turns = done.claim->turns,
                   .followers = followers});
    claim.reset();
  }

  /// After an error the heads go on alone.
  std::uint32_t lease_followers(const run_trip& r, claimed_rows& heads,
                                trip_done& done) {
    if (!r.leases_runs || done.claim->turns)
      return 0;
    const auto count = store::lease_runs(
      {*connection_, r.leases_runs->speaks(), r.request.statements->of()},
      heads);
    if (!count && connection_->is_lost())
      done.result.session_lost = count.error();
    return count.value_or(0);
  }

  void run(const run_job& r) {
    r.job(connection_.get(), nullptr);
    const bool is_usable = !connection_->is_lost();
    if (!is_usable || !place_.parking
        || !place_.parking->park({r.loan, connection_}))
      tell(self_, place_.owner, end_loan{r.loan, is_usable || r.is_paced});
  }

  void close() {
    connection_.reset();
    self_->quit();
  }

  session::pointer self_;
  session_place place_;
  std::shared_ptr<connection> connection_;
  clock_source clock_;
};

} // namespace

session spawn_session(caf::actor_system& sys, session_place place,
                      std::shared_ptr<connection> on, clock_source clock) {
  place.live->add(); // here, so that nobody misses it
  return spawn_state<session_state, caf::detached>(
    sys, std::move(place), std::move(on), std::move(clock));
}

session spawn_cooperative_session(caf::actor_system& sys, session_place place,
                                  std::shared_ptr<connection> on,
                                  clock_source clock) {
  place.live->add();
  return spawn_state<session_state>(sys, std::move(place), std::move(on),
                                    std::move(clock));
}

} // namespace inbox::actors
