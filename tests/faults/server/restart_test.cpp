// A server that restarts, as an operator or a crash makes it, under services
// that go on.
#define CAF_SUITE server_restart
#include "inbox/test/stand.hpp"
#include "inbox/test/unit.hpp"

#include <condition_variable>
#include <future>
#include <mutex>

#include "inbox/test/own_server.hpp"
#include "inbox/test/server.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

using ending = own_server::ending;

constexpr auto outage = "no connection to the database";
constexpr auto recovery = "the database is reachable again";

/// Some work, so that rows are under way whenever the server goes.
outcome work(const call&, context&) {
  std::mutex alone;
  std::unique_lock lock{alone};
  std::condition_variable{}.wait_for(lock, 2ms);
  return ack();
}

/// Every row ended, and the audit saw each exactly once.
void check_settled_once(stand& s, std::int64_t rows) {
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.settlements(), rows);
  CAF_CHECK_EQUAL(s.db().count("SELECT count(DISTINCT id) FROM settlements"),
                  rows);
}

/// One line when the database goes and one when it is back, and beside them
/// what does not grow with the number of workers: one for the claims, one for
/// the settlements, one where a claim still went through between two losses.
void check_lines(stand& s, std::size_t outages) {
  INBOX_UNTIL(s, s.logged(recovery) == s.logged(outage));
  const auto gone = s.logged(outage);
  const auto lines = s.logged("", log_level::warning);
  CAF_MESSAGE("outages told: " << gone << ", lines in all: " << lines);
  CAF_CHECK(gone <= outages);
  CAF_CHECK(lines <= 4 * outages);
}

/// A server and a stand on it. Commits are real ones, so that a crash forgets
/// none that a client has seen.
struct own_stand {
  explicit own_stand(cell where) : s{where, {}, server.url()} {
    CAF_MESSAGE(to_string(where));
    s.how_connected.connect_timeout = 2s;
    s.sessions = workers + 2;
  }
  service& serve(calls::answer with, duration lease = 3s,
                 duration poll = 20ms) {
    return s.serve(s.queue({.workers = workers,
                            .low_water_mark = marks,
                            .poll_interval = poll,
                            .lease = lease}),
                   std::move(with));
  }

  static constexpr std::uint32_t workers = 8;
  bool marks = true; ///< see `subscription_settings::low_water_mark`
  door gate;
  own_server server{"synchronous_commit=on"};
  stand s;
};

/// The server restarts again and again in the middle of the work.
void restart_often(cell where, ending how) {
  constexpr int restarts = 4;
  constexpr int rows = 250;
  own_stand own{where};
  auto& s = own.s;
  auto& served = own.serve(work);
  for (int i = 0; i < restarts; ++i) {
    s.add_many(rows);
    const auto before = s.seen.size();
    INBOX_UNTIL(s, s.seen.size() > before + 50);
    own.server.restart(how);
    s.reconnect();
  }
  check_settled_once(s, restarts * rows);
  CAF_CHECK(served.snapshot().sessions_lost > 0);
  check_lines(s, restarts);
}

/// The server stays away for a while with rows in work.
void stay_away(cell where, ending how) {
  own_stand own{where};
  auto& s = own.s;
  s.add_many(own.workers);
  auto& served = own.serve(after(own.gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == own.workers);
  own.server.stop(how);
  if (s.is_lease()) // its extensions find out, a row lock's settlements do
    INBOX_UNTIL(s, s.logged(outage) == 1);
  own.gate.open();
  INBOX_UNTIL(s, s.seen.ended() == own.workers && s.logged(outage) == 1);
  const auto gone = host_now();
  INBOX_UNTIL(s, host_now() > gone + 4s); // leases end, attempts repeat
  own.server.start();
  s.reconnect();
  s.add_many(20);
  check_settled_once(s, own.workers + 20);
  check_lines(s, 1);
  CAF_CHECK_EQUAL(s.logged(outage), 1u);
  INBOX_UNTIL(s, s.figures(served).in_work == 0);
}

/// A crash while handlers run. A lease outlives it, and its row is settled as
/// if nothing had been; a row lock does not, and its row is run again.
void crash_at_work(cell where) {
  own_stand own{where};
  auto& s = own.s;
  s.add_many(own.workers);
  own.serve(after(own.gate, ack()), 60s);
  INBOX_UNTIL(s, s.seen.size() == own.workers);
  own.server.restart(ending::immediate);
  s.reconnect();
  own.gate.open();
  check_settled_once(s, own.workers);
  CAF_CHECK_EQUAL(s.seen.size(),
                  std::size_t(s.is_lease() ? 1 : 2) * own.workers);
}

/// A service at rest, its sessions free: it finds out that they have ended
/// when it needs them, and opens others instead of failing with each.
void restart_at_rest(cell where, ending how) {
  own_stand own{where};
  auto& s = own.s;
  s.add_many(200);
  // A look below the mark or for pauses may meet the outage, and tell of it.
  own.marks = false;
  s.how_served.control_interval = {};
  auto& served = own.serve(work, 3s, 1h);
  // A session that is still opening would be cut short, and say so.
  INBOX_UNTIL(s, [&] {
    const auto before = s.figures(served).claims;
    std::this_thread::sleep_for(300ms);
    return s.count() == 0 && s.figures(served).held == 0
           && s.figures(served).claims == before
           && served.snapshot().sessions_busy == 0;
  }());
  CAF_CHECK(served.snapshot().sessions_open > 0);
  own.server.restart(how);
  s.reconnect();
  unbox(served.enqueue("emails", new_row{}));
  check_settled_once(s, 201);
  CAF_CHECK_EQUAL(s.figures(served).failed_claims, 0u);
  CAF_CHECK_EQUAL(s.logged("", log_level::warning), 0u);
}

} // namespace

CAF_TEST_FIXTURE_SCOPE(server_restart_tests, on_postgres)

CAF_TEST(B65 a fast restart loses no row) {
  restart_often(cell::postgres_lease, ending::fast);
  restart_often(cell::postgres_row_lock, ending::fast);
}

CAF_TEST(B65 a crash of the server loses no row) {
  restart_often(cell::postgres_lease, ending::immediate);
  restart_often(cell::postgres_row_lock, ending::immediate);
}

CAF_TEST(B65 a server that stays away is one outage) {
  stay_away(cell::postgres_lease, ending::fast);
  stay_away(cell::postgres_row_lock, ending::immediate);
}

CAF_TEST(B65 a restart costs a service at rest nothing) {
  restart_at_rest(cell::postgres_lease, ending::fast);
  restart_at_rest(cell::postgres_row_lock, ending::immediate);
}

CAF_TEST(B65 a lease outlives a crash of the server and a row lock does not) {
  crash_at_work(cell::postgres_lease);
  crash_at_work(cell::postgres_row_lock);
}

CAF_TEST(B65 a service may start before its server) {
  own_stand own{cell::postgres_lease};
  auto& s = own.s;
  s.add_many(3);
  own.server.stop(ending::fast);
  s.how_served.wait_for_database = true;
  auto& served = s.make_service();
  served.serve(s.queue({.poll_interval = 50ms}), s.seen.answering(ack()));
  auto started = std::async(std::launch::async, [&] { return served.start(); });
  INBOX_UNTIL(s, s.logged(outage) == 1);
  own.server.start();
  s.reconnect();
  CAF_CHECK(started.get().has_value());
  check_settled_once(s, 3);
  check_lines(s, 1);
}

CAF_TEST_FIXTURE_SCOPE_END()
