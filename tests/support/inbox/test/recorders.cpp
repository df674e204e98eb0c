#include "inbox/test/recorders.hpp"

#include <caf/actor_system.hpp>

namespace inbox::test {

using namespace actors;

namespace {

template <class T>
void append(std::vector<T>& to, const std::vector<T>& more) {
  to.insert(to.end(), more.begin(), more.end());
}

} // namespace

session_pool spawn_recorder(caf::actor_system& sys, pool_log& to) {
  return sys.spawn(
    [](session_pool::pointer, pool_log* log) -> session_pool::behavior_type {
      return {[log](const borrow& b) { log->borrows.push_back(b); },
              [log](const withdraw& w) { log->withdrawn.push_back(w); },
              [log](end_loan g) { log->returned.push_back(g); },
              [](const do_job&) {},
              [](const session_opened&) {},
              [](pool_tick) {},
              [](close_pool) {}};
    },
    &to);
}

session spawn_recorder(caf::actor_system& sys, session_log& to) {
  return sys.spawn(
    [](session::pointer, session_log* log) -> session::behavior_type {
      return {[](open_session) {},
              [log](const run_trip& r) { log->waiting.push_back(r); },
              [log](const run_trips& r) { log->together.push_back(r); },
              [](const run_job&) {}, [](close_session) {}};
    },
    &to);
}

supervisor spawn_recorder(caf::actor_system& sys, supervisor_log& to) {
  return sys.spawn(
    [](supervisor::pointer, supervisor_log* log) -> supervisor::behavior_type {
      return {[](const begin&) {},
              [](const arrived&) {},
              [log](repaid) { ++log->repayments; },
              [](calls_ended) {},
              [log](const settled_rows& s) { log->written.push_back(s); },
              [log](const served_rows& s) { append(log->back, s.back); },
              [log](const leases_lost& l) { append(log->lost, l.deliveries); },
              [](const row_cancelled&) {},
              [](supervise) {},
              [](drain_work) {}};
    },
    &to);
}

settler spawn_recorder(caf::actor_system& sys, settler_log& to) {
  return sys.spawn(
    [](settler::pointer, settler_log* log) -> settler::behavior_type {
      return {[](const want&) {},
              [](drain) {},
              [log](const settle_now& s) { append(log->ended, s.ends); },
              [](const lent&) {},
              [](const not_lent&) {},
              [](const trip_done&) {},
              [](tick) {},
              [](leave) {}};
    },
    &to);
}

claimer spawn_recorder(caf::actor_system& sys, claimer_log& to) {
  return sys.spawn(
    [](claimer::pointer self, claimer_log* log) -> claimer::behavior_type {
      return {[log](credit c) { log->credits.push_back(c.rows); },
              [log](const recall&) { ++log->recalls; },
              [log](wake) { ++log->wakes; },
              [](announced) {},
              [](poll) {},
              [](const set_paused&) {},
              [](const surveyed&) {},
              [](const limits_changed&) {},
              [self](drain) { self->quit(); },
              [log](const claimed& c) { log->counts.push_back(c); },
              [log](const claim_failed& c) { log->failures.push_back(c); },
              [log](const worker_free& f) { log->freed.push_back(f); }};
    },
    &to);
}

holder spawn_recorder(caf::actor_system& sys, holder_log& to) {
  return sys.spawn(
    [](holder::pointer, holder_log* log) -> holder::behavior_type {
      return {[log](const hold& h) { log->holds.push_back(h); },
              [log](const finish& f) { append(log->ends, f.ends); },
              [](drain_work) {}};
    },
    &to);
}

} // namespace inbox::test
