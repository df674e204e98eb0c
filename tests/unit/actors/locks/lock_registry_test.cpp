#define CAF_SUITE lock_registry
#include "inbox/test/fakes.hpp"

#include "inbox/actors/locks/lock_registry.hpp"

using namespace inbox;
using namespace inbox::actors;

namespace {

/// Workers that do nothing until the test says how their calls end.
struct asked_rows : worker_line {
  std::uint32_t room(std::uint32_t) const override { return most - running(); }
  void run(std::vector<shared_delivery> rows) override {
    calls.insert(calls.end(), rows.begin(), rows.end());
  }
  std::uint32_t running() const override {
    return static_cast<std::uint32_t>(calls.size());
  }
  bool runs(delivery_number) const override { return false; }
  std::vector<shared_delivery> abandon() override { return calls; }
  std::vector<shared_delivery> calls;
  std::uint32_t most = 8;
};

struct fixture : test::supervisor_log, test::actor_fixture {
  fixture()
    : of{test::scripted_queue(form::row_lock)},
      table{std::make_shared<test::scripted_table>(of, wall())},
      pool{*this} {
    rows->statements = of;
    rows->counters = std::make_shared<queue_counters>();
    rows->log = std::make_shared<delivery_log>(of, log.sink(), rows->counters);
    rows->book->idle = 8;
    claims = keep(spawn_recorder(sys, claim_ends));
    locks = keep(spawn_lock_registry(sys, rows, pool.actor,
                                     keep(spawn_recorder(sys, *this))));
    send(locks, serve_by{{}, workers, ends});
  }

  void ask(std::uint64_t claim) { send(locks, want{{claim, 1}, claims}); }

  /// A claim on this session, which ends.
  void claim(test::fake_session& on) {
    ask(1);
    on.lend(pool.take(), 10);
    on.finish();
  }

  /// The oldest of the calls ends.
  void answer(handled with) {
    CAF_REQUIRE(!workers->calls.empty());
    ends->put({workers->calls.front()->number(), std::move(with)});
    workers->calls.erase(workers->calls.begin());
    send(locks, calls_ended{});
  }

  shared_statements of;
  std::shared_ptr<test::scripted_table> table;
  test::fake_pool pool;
  std::shared_ptr<session_work::settings> rows
    = std::make_shared<session_work::settings>();
  std::shared_ptr<asked_rows> workers = std::make_shared<asked_rows>();
  std::shared_ptr<call_ends> ends = std::make_shared<call_ends>([] {});
  claimer claims;
  lock_registry locks;
  test::claimer_log claim_ends;
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(lock_registry_tests, fixture)

CAF_TEST(a nudge before the start does not swallow the later ones) {
  int nudges = 0;
  const auto early = std::make_shared<call_ends>([&nudges] { ++nudges; });
  const auto other = keep(spawn_lock_registry(
    sys, rows, pool.actor, keep(spawn_recorder(sys, *this))));
  std::vector<call_end> none;
  early->put(none, 0);
  send(other, calls_ended{});
  send(other, serve_by{{}, workers, early});
  early->put(none, 0);
  CAF_CHECK_EQUAL(nudges, 2);
}

CAF_TEST(each claim has a session of its own that its rows settle on) {
  table->insert_ids(1, 2);
  test::fake_session a{*this, table};
  test::fake_session b{*this, table};
  ask(1);
  ask(2);
  CAF_REQUIRE_EQUAL(pool.borrows.size(), 2u);
  a.lend(pool.take(), 10);
  b.lend(pool.take(), 11);
  a.finish();
  b.finish();
  CAF_REQUIRE_EQUAL(workers->calls.size(), 2u);
  CAF_CHECK_EQUAL(claim_ends.counts.size(), 2u);
  answer(ack());
  CAF_CHECK(b.waiting.empty());
  a.finish(); // settles, and finds no more
  CAF_REQUIRE_EQUAL(pool.returned.size(), 1u);
  CAF_CHECK_EQUAL(pool.returned[0].loan, 10u);
  CAF_REQUIRE_EQUAL(claim_ends.freed.size(), 1u);
  CAF_CHECK(claim_ends.freed[0].is_dry);
  CAF_CHECK_EQUAL(table->size(), 1u);
}

CAF_TEST(a claim without rows gives its session back) {
  test::fake_session on{*this, table};
  claim(on);
  CAF_REQUIRE_EQUAL(pool.returned.size(), 1u);
  CAF_CHECK(pool.returned[0].usable);
  CAF_REQUIRE_EQUAL(claim_ends.counts.size(), 1u);
  CAF_CHECK_EQUAL(claim_ends.counts[0].rows, 0u);
  CAF_CHECK(claim_ends.freed.empty());
}

CAF_TEST(a session that comes when the queue is paused goes back unused) {
  table->insert_ids(1, 1);
  test::fake_session on{*this, table};
  ask(1);
  send(locks, set_paused{true});
  on.lend(pool.take(), 10);
  CAF_CHECK(on.waiting.empty());
  CAF_CHECK_EQUAL(pool.returned.size(), 1u);
  CAF_REQUIRE_EQUAL(claim_ends.counts.size(), 1u);
  CAF_CHECK_EQUAL(claim_ends.counts[0].rows, 0u);
}

CAF_TEST(a session that is lost is told of and replaced) {
  table->insert_ids(1, 1);
  test::fake_session on{*this, table};
  claim(on);
  table->lose_next_commit(false);
  answer(ack());
  on.finish();
  CAF_CHECK_EQUAL(log.count("could not save the job's outcome"), 1u);
  CAF_CHECK(!pool.returned.back().usable);
  CAF_CHECK(claim_ends.freed.back().why.has_value());
}

CAF_TEST(C-132 a row waits with its session and others go on meanwhile) {
  table->insert_ids(1, 1);
  table->refuse_id(1, failure{errc::busy, "locked"});
  test::fake_session on{*this, table};
  claim(on);
  answer(ack());
  on.finish(); // not settled, and claimed again at once
  CAF_CHECK(workers->calls.empty());
  CAF_CHECK(pool.returned.empty());
  CAF_CHECK_EQUAL(claim_ends.freed.size(), 1u);
  advance(999ms);
  CAF_CHECK(workers->calls.empty());
  advance(10ms);
  CAF_CHECK_EQUAL(workers->calls.size(), 1u);
}

CAF_TEST(a drain withdraws the claims without a session and answers them) {
  ask(1);
  ask(2);
  send(locks, drain{});
  CAF_CHECK_EQUAL(pool.withdrawn.size(), 2u);
  // One is answered by the pool, the other had been lent already.
  send(locks, not_lent{1, {errc::closed, "withdrawn"}});
  test::fake_session on{*this, table};
  on.lend(pool.borrows[1], 10);
  CAF_CHECK(on.waiting.empty());
  CAF_CHECK_EQUAL(pool.returned.size(), 1u);
  CAF_REQUIRE_EQUAL(claim_ends.counts.size(), 2u);
  CAF_CHECK_EQUAL(claim_ends.counts[0].rows + claim_ends.counts[1].rows, 0u);
}

CAF_TEST(C-294 rows in work settle normally after a drain) {
  table->insert_ids(1, 2);
  test::fake_session on{*this, table};
  claim(on);
  send(locks, drain{});
  answer(ack());
  on.finish();
  CAF_CHECK_EQUAL(table->audit().size(), 1u);
  CAF_CHECK_EQUAL(table->size(), 1u);
  CAF_CHECK_EQUAL(pool.returned.size(), 1u);
}

CAF_TEST(a drain gives back the rows that nobody was asked for) {
  workers->most = 1;
  table->insert_ids(1, 2);
  test::fake_session a{*this, table};
  test::fake_session b{*this, table};
  ask(1);
  ask(2);
  a.lend(pool.take(), 10);
  b.lend(pool.take(), 11);
  a.finish();
  b.finish();
  CAF_REQUIRE_EQUAL(workers->calls.size(), 1u);
  send(locks, drain{});
  b.finish();
  CAF_CHECK_EQUAL(pool.returned.size(), 1u);
  answer(ack());
  CAF_CHECK(workers->calls.empty());
  a.finish();
  CAF_CHECK_EQUAL(pool.returned.size(), 2u);
  CAF_CHECK_EQUAL(table->size(), 1u);
}

CAF_TEST(a row that waits gives its session back when others need it) {
  table->insert_ids(1, 1);
  table->refuse_id(1, failure{errc::busy, "locked"});
  const auto others = std::make_shared<std::atomic<std::uint32_t>>(0);
  test::fake_session on{*this, table};
  ask(1);
  const auto loan = pool.take();
  send(loan.asks, lent{loan.ticket, 10, on.actor, {}, others});
  on.finish();
  answer(ack());
  on.finish(); // not settled, and claimed again at once
  advance(100ms);
  CAF_CHECK(on.waiting.empty());
  *others = 1;
  advance(50ms);
  on.finish();
  CAF_CHECK_EQUAL(pool.returned.size(), 1u);
  CAF_CHECK_EQUAL(table->size(), 1u);
}

CAF_TEST_FIXTURE_SCOPE_END()
