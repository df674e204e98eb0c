// A server, or a role on it, that has no connection left to give.
#define CAF_SUITE server_crowded
#include "inbox/test/conformance.hpp"

#include "inbox/test/own_server.hpp"
#include "inbox/test/server.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

constexpr auto outage = "no connection to the database";
constexpr int connections = 6;

/// A server of a few connections, one of which is the stand's.
struct crowd : on_postgres {
  crowd() { s.sessions = 4; }

  /// Others take every connection but `left`.
  void fill(int left) {
    while (static_cast<int>(others.size()) < connections - 1 - left)
      others.push_back(s.client());
  }

  subscription queue() const {
    return s.queue({.workers = 2, .poll_interval = 50ms, .lease = 3s});
  }

  /// The services get a role of their own.
  void make_role() {
    const auto schema = s.place_name();
    s.db().run("CREATE ROLE served LOGIN; GRANT USAGE ON SCHEMA " + schema
               + " TO served; GRANT ALL ON ALL TABLES IN SCHEMA " + schema
               + " TO served");
    s.other_url = s.address();
    s.other_url->replace(s.other_url->find("inbox@"), 5, "served");
  }

  /// It may have so many sessions; -1 for any.
  void limit_role(int sessions) {
    s.db().run("ALTER ROLE served CONNECTION LIMIT "
               + std::to_string(sessions));
  }

  void check_explained(const char* remedy) {
    const auto why = s.refusal_of(queue());
    check_refused(why, errc::connect, {remedy});
    CAF_CHECK(why.is_retryable());
    CAF_CHECK_EQUAL(why.native(), "53300");
  }

  void check_works(std::int64_t rows) {
    INBOX_UNTIL(s, s.count() == 0);
    CAF_CHECK_EQUAL(s.settlements(), rows);
  }

  own_server server{"max_connections=" + std::to_string(connections),
                    "superuser_reserved_connections=0", "max_wal_senders=0"};
  stand s{cell::postgres_lease, {}, server.url()};
  std::vector<std::unique_ptr<raw_database>> others;
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(server_crowded_tests, crowd)

CAF_TEST(a full server refuses the start and says what to do) {
  fill(0);
  check_explained("max_connections");
  others.clear();
  s.add();
  s.serve(queue(), ack());
  check_works(1);
}

/// One connection for a pool that wants four: the queue runs slower, says so
/// once, and takes the others when they come free.
CAF_TEST(a pool makes do with the connections there are) {
  fill(2);
  s.add_many(20);
  const auto& served = s.serve(queue(), ack());
  check_works(20);
  others.clear();
  s.add_many(20);
  check_works(40);
  // The server frees a closed connection's place late, which ends an outage.
  CAF_CHECK(s.logged(outage) <= 1 + s.logged("is reachable again"));
  CAF_CHECK_EQUAL(s.figures(served).failed_claims, 0u);
}

CAF_TEST(a role at its limit refuses the start and says what to do) {
  make_role();
  limit_role(0);
  check_explained("CONNECTION LIMIT");
}

CAF_TEST(sessions that are lost at the limit come back below it) {
  make_role();
  auto& served = s.serve(queue(), ack());
  s.add();
  check_works(1);
  limit_role(0);
  s.cut_sessions();
  INBOX_UNTIL(s, s.logged(outage) == 1);
  s.add();
  INBOX_UNTIL(s, s.figures(served).failed_claims >= 2);
  limit_role(-1);
  check_works(2);
  CAF_CHECK_EQUAL(s.logged(outage), 1u);
  CAF_CHECK(s.logged("", log_level::warning) <= 2); // and of the claims
}

CAF_TEST_FIXTURE_SCOPE_END()
