// Probes on a session of the pool, which others use before and after them.
#define CAF_SUITE postgres_probes
#include "proxy_fixture.hpp"

using namespace inbox;
using test::refusal;
using test::unbox;

namespace {

using positions = std::vector<std::size_t>;

/// Three probes, each of a table of its own.
struct three_tables : test::proxy_fixture {
  three_tables() {
    for (std::size_t i = 0; i < 3; ++i) {
      const auto name = "t" + std::to_string(i);
      run("CREATE TABLE " + name + " (n int)");
      texts[i].text = "SELECT 1 FROM " + name + " LIMIT 1";
      all.push_back({&texts[i], &statements->of()});
    }
  }

  positions found(connection& on) { return unbox(on.probe(all, now())); }

  /// What a session must have when the next one borrows it.
  static std::string state_of(connection& on) {
    const auto has = unbox(
      on.execute("SELECT concat(current_setting('lock_timeout'), ' ', "
                 "current_setting('statement_timeout'), ' ', "
                 "now() = statement_timestamp())",
                 {}));
    return std::string{*has.rows->at(0, 0).as_octets()};
  }

  statement texts[3];
  std::vector<probe_order> all;
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(postgres_probes_tests, three_tables)

CAF_TEST(each probe has its own answer and the session stays as it was) {
  const auto on = connect();
  const auto before = state_of(*on);
  CAF_CHECK_EQUAL(found(*on), positions{});
  run("INSERT INTO t1 VALUES (1)");
  CAF_CHECK_EQUAL(found(*on), positions{1});
  CAF_CHECK_EQUAL(state_of(*on), before);
}

CAF_TEST(a locked table is not waited for whether its probe is prepared or not) {
  const auto on = connect({.statement_timeout = 1h});
  const auto before = state_of(*on);
  for (int i = 0; i < 2; ++i) {
    run("BEGIN");
    run("LOCK TABLE t1");
    CAF_CHECK_EQUAL(found(*on), (positions{1, 2}));
    run("ROLLBACK");
    CAF_CHECK_EQUAL(state_of(*on), before);
    CAF_CHECK_EQUAL(found(*on), positions{});
  }
}

CAF_TEST(a probe that is long to answer is given up) {
  const auto on = connect({.statement_timeout = 1h});
  texts[2].text = "SELECT 1 FROM pg_sleep(3600) WHERE random() > 1";
  CAF_CHECK_EQUAL(found(*on), positions{2});
  CAF_CHECK(!on->is_lost());
}

CAF_TEST(probes that somebody has deallocated are prepared anew) {
  const auto on = connect();
  CAF_CHECK_EQUAL(found(*on), positions{});
  unbox(on->execute("DEALLOCATE ALL", {}));
  CAF_CHECK_EQUAL(found(*on), (positions{0, 1, 2}));
  CAF_CHECK_EQUAL(found(*on), positions{});
}

CAF_TEST(a session that has ended is told of) {
  const auto on = connect();
  kill(*on);
  CAF_CHECK(refusal(on->probe(all, now())).is_session_lost());
  CAF_CHECK(on->is_lost());
}

CAF_TEST(a silent session is given up whether its probes are prepared or not) {
  for (const bool are_prepared : {false, true}) {
    const auto on = through({.statement_timeout = 1h});
    if (are_prepared)
      found(*on);
    between.arm(test::fault::stall);
    CAF_CHECK_EQUAL(refusal(on->probe(all, now())).code(), errc::timed_out);
    CAF_CHECK(on->is_lost());
    between.heal();
  }
}

CAF_TEST(many probes that are each just in time keep their session) {
  const auto on = connect();
  texts[0].text = "SELECT 1 FROM pg_sleep(0.15) WHERE random() > 1";
  all = std::vector(25, all[0]);
  found(*on);
  CAF_CHECK(!on->is_lost());
}

CAF_TEST(a session that is left in a transaction is not lent again) {
  const auto on = connect();
  found(*on);
  unbox(on->execute("BEGIN", {})); // as after a ROLLBACK that was cancelled
  CAF_CHECK(refusal(on->probe(all, now())).is_session_lost());
  CAF_CHECK(on->is_lost());
}

CAF_TEST_FIXTURE_SCOPE_END()
