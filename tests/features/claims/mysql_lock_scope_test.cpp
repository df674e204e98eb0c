// InnoDB locks the rows that a statement reads, not only those that it selects.

#define CAF_SUITE mysql_lock_scope
#include "../../faults/mysql_lease_fixture.hpp"

#include <future>

#include "inbox/statements/key_turn.hpp"

using namespace inbox;
using test::unbox;

namespace {

struct lock_scope_fixture : test::mysql_lease_fixture {
  /// Gives the jobs a key, and the table the index of fair turns.
  void take_turns() {
    auto spec = test::jobs_table(schema());
    spec.columns.push_back({.name = "tenant",
                            .role = column_role::partition_key,
                            .type = column_type::text});
    auto queue = test::emails_in(std::move(spec));
    queue.settings.fair_by_key = true;
    statements = unbox(mysql::dialect{products().front()}.build(queue));
    run("ALTER TABLE jobs ADD tenant varchar(20) DEFAULT 'acme'");
    run(statements->turns()->index.create);
  }

  void change_primary_key() {
    run("ALTER TABLE jobs DROP PRIMARY KEY, ADD UNIQUE `by id` (id), "
        "ADD region int NOT NULL DEFAULT 1, ADD PRIMARY KEY (region, id)");
    unbox(db().prepare(statements));
  }

  extension extension_of(const claimed_rows& claimed) {
    const auto job = end(claimed, 0, event::extend);
    return {.delivery = job.delivery,
            .id = job.id,
            .held = job.held.value_or(token{})};
  }

  /// Runs `request` until it writes the lease of job 4, and calls `meanwhile`.
  void during_claim(const trip& request,
                    const std::function<void()>& meanwhile) {
    const auto gate = "'" + schema() + "'";
    const auto arrival = "'" + schema() + " arrival'";
    run("CREATE TRIGGER gate BEFORE UPDATE ON jobs FOR EACH ROW "
        "IF OLD.id = 4 THEN DO GET_LOCK("
        + arrival + ", 0), GET_LOCK(" + gate + ", 60); END IF");
    run("DO GET_LOCK(" + gate + ", 60)");
    const auto other = connect();
    auto claimed = std::async(std::launch::async, [&, begun = now()] {
      return other->run(request, begun);
    });
    while (count("SELECT IS_FREE_LOCK(" + arrival + ")") == 1)
      CAF_REQUIRE(claimed.wait_for(5ms) == std::future_status::timeout);
    meanwhile();
    run("DO RELEASE_LOCK(" + gate + ")");
    claimed.get();
    CAF_CHECK_EQUAL(rows("id = 4 AND attempt = 2"), 1);
  }

  int status(const std::string& name) {
    return std::stoi(
      run("SHOW STATUS LIKE '" + name + "'")->at(0, 1).to_display());
  }

  trip brief_trip(std::vector<settlement> outcomes) {
    trip request;
    request.statements = statements;
    request.settlements = std::move(outcomes);
    request.locks = lock_rule::brief;
    return request;
  }

  void check_writes_beside(const trip& open_claim) {
    enqueue(5);
    const auto running = claim(db(), 2);
    auto request = brief_trip(
      {end(running, 0, event::ack), end(running, 1, event::retry_after, 1h)});
    request.extensions.push_back(extension_of(claim(db())));
    during_claim(open_claim, [&] {
      const auto result = db().run(request, now());
      CAF_CHECK(hows(result) == std::vector(2, how::done));
      CAF_CHECK(result.extensions.at(0).went == how::done);
      CAF_CHECK_EQUAL(claim(db(), 2).rows->size(), 1U);
    });
  }
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(mysql_lock_scope_tests, lock_scope_fixture)

CAF_TEST(an open claim blocks no write to the running jobs before it) {
  begin(products().front());
  check_writes_beside(ask());
}

CAF_TEST(nor does the claim of a fair turn) {
  begin(products().front());
  take_turns();
  auto turn = ask();
  turn.claim = {.turns = std::make_shared<std::vector<key_turn>>(
                  1, key_turn{.key = "acme"})};
  check_writes_beside(turn);
}

CAF_TEST(nor does a claim in a table with another primary key) {
  begin(products().front());
  change_primary_key();
  check_writes_beside(ask());
}

CAF_TEST(without a claim index the row lock form holds only its own job) {
  begin(products().front());
  run("ALTER TABLE jobs DROP INDEX jobs_claim");
  statements = unbox(mysql::dialect{products().front()}.build(
    test::emails_in(test::jobs_table(schema(), {.lease = false}))));
  enqueue(2);
  const auto first = connect();
  const auto second = connect();
  CAF_CHECK_EQUAL(claim(*first).rows->size(), 1U);
  CAF_CHECK_EQUAL(claim(*second).rows->size(), 1U);
}

CAF_TEST(outcomes and extensions go on when the index on the id is renamed) {
  begin(products().front());
  change_primary_key();
  enqueue(3);
  auto request = brief_trip(ends(claim(db(), 2), event::ack));
  request.extensions.push_back(extension_of(claim(db())));
  run("ALTER TABLE jobs RENAME INDEX `by id` TO renamed");
  const auto result = db().run(request, now());
  CAF_CHECK(hows(result) == std::vector(2, how::done));
  CAF_CHECK(result.extensions.at(0).went == how::done);
}

CAF_TEST(outcomes go on when that index is renamed after their first use) {
  begin(products().front());
  change_primary_key();
  enqueue(4);
  const auto first = brief_trip(ends(claim(db(), 2), event::ack));
  const auto second = brief_trip(ends(claim(db(), 2), event::ack));
  CAF_CHECK(hows(db().run(first, now())) == std::vector(2, how::done));
  run("ALTER TABLE jobs RENAME INDEX `by id` TO renamed");
  CAF_CHECK(hows(db().run(second, now())) == std::vector(2, how::done));
}

CAF_TEST(a claim reads no backlog if the server does not merge subqueries) {
  begin(products().front());
  enqueue(200);
  run("SET optimizer_switch = 'derived_merge=off'");
  unbox(db().prepare(statements));
  const auto before = status("Handler_read_next");
  CAF_CHECK_EQUAL(claim(db(), 2).rows->size(), 2U);
  CAF_CHECK_LESS(status("Handler_read_next") - before, 10);
}

CAF_TEST(a batch takes one DELETE under limits on joins and on unsafe writes) {
  begin(products().front());
  enqueue(2000);
  run("ANALYZE TABLE jobs");
  run("SET sql_safe_updates = 1, max_join_size = 3000");
  unbox(db().prepare(statements));
  const auto acks = brief_trip(ends(claim(db(), 5), event::ack));
  const auto before = status("Com_delete_multi");
  CAF_CHECK(hows(db().run(acks, now())) == std::vector(5, how::done));
  CAF_CHECK_EQUAL(status("Com_delete_multi") - before, 1);
  CAF_CHECK_EQUAL(count("SELECT @@sql_safe_updates"), 1);
}

CAF_TEST(most jobs of a small table are deleted beside an open insert) {
  for (const auto outcome : {event::ack, event::discard, event::dead_letter}) {
    begin(products().front(), schema() + ".dead", false);
    enqueue(20);
    run("ANALYZE TABLE jobs");
    const auto request = brief_trip(ends(claim(db(), 20), outcome));
    const auto producer = connect();
    unbox(producer->begin());
    unbox(producer->execute("INSERT INTO jobs (payload) VALUES ('new')", {}));
    CAF_CHECK(hows(db().run(request, now())) == std::vector(20, how::done));
    CAF_CHECK_EQUAL(rows(), 0);
  }
}

CAF_TEST_FIXTURE_SCOPE_END()
