// Trips of several queues in one commit.
#define CAF_SUITE postgres_shared_commit
#include "jobs_fixture.hpp"

using namespace inbox;
using test::unbox;

namespace {

struct shared_fixture : test::lease_fixture {
  /// Claims two rows, and makes a trip for each that settles it and claims one.
  std::vector<trip> held_trips() {
    const auto rows = claim(db(), 2);
    std::vector<trip> all;
    for (std::size_t i = 0; i < 2; ++i) {
      all.push_back(ask(1));
      all.back().settlements = {end(rows, i, event::ack)};
    }
    return all;
  }

  std::optional<std::vector<trip_result>>
  run_as_one(const std::vector<trip>& t) {
    const trip* both[] = {&t[0], &t[1]};
    return db().run_as_one(both, now());
  }
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(postgres_shared_commit_tests, shared_fixture)

CAF_TEST(trips settle and claim in one commit) {
  enqueue(4);
  run("CREATE TABLE deleted (by bigint)");
  before_deletes("INSERT INTO deleted VALUES (txid_current());");
  const auto results = run_as_one(held_trips());
  CAF_REQUIRE(results.has_value());
  for (const auto& r : *results) {
    CAF_CHECK(hows(r) == std::vector{how::done});
    CAF_CHECK_EQUAL(unbox(*r.claim).rows->size(), 1u);
  }
  CAF_CHECK_EQUAL(count("SELECT count(*) FROM deleted"), 2);
  CAF_CHECK_EQUAL(count("SELECT count(DISTINCT by) FROM deleted"), 1);
  CAF_CHECK_EQUAL(rows("locked_until IS NOT NULL"), 2);
}

CAF_TEST(nothing is written when one is refused) {
  enqueue(4);
  const auto trips = held_trips();
  before_deletes("IF OLD.id = 2 THEN RAISE EXCEPTION 'not this one'; END IF;");
  CAF_CHECK(!run_as_one(trips));
  CAF_CHECK_EQUAL(rows(), 4);
  CAF_CHECK_EQUAL(rows("locked_until IS NOT NULL"), 2);
  CAF_CHECK(hows(db().run(trips[0], now())) == std::vector{how::done});
}

CAF_TEST(nobody waits for long for a row that somebody has locked) {
  enqueue(4);
  const auto trips = held_trips();
  const auto before = one("SHOW lock_timeout");
  const auto other = connect();
  unbox(other->begin());
  unbox(other->execute("SELECT FROM jobs WHERE id = 2 FOR UPDATE", {}));
  CAF_CHECK(!run_as_one(trips));
  CAF_CHECK_EQUAL(one("SHOW lock_timeout"), before);
  CAF_CHECK_EQUAL(rows(), 4);
}

CAF_TEST(a session that ends in the commit leaves every outcome unknown) {
  enqueue(4);
  const auto trips = held_trips();
  at_commits_of_deletes("PERFORM pg_terminate_backend(pg_backend_pid());");
  const auto results = run_as_one(trips);
  CAF_REQUIRE(results.has_value());
  for (const auto& r : *results) {
    CAF_CHECK(hows(r) == std::vector{how::unknown});
    CAF_CHECK(!*r.claim);
    CAF_CHECK(r.session_lost.has_value());
  }
}

CAF_TEST_FIXTURE_SCOPE_END()
