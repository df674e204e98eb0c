#define CAF_SUITE lock_registry
#include "inbox/test/fakes.hpp"

#include "inbox/actors/locks/lock_registry.hpp"

using namespace inbox;
using namespace inbox::actors;

namespace {

using shared_work = std::shared_ptr<session_work>;

/// Threads that do nothing until the test ends a trip or a call of theirs.
struct stepped_threads : session_threads {
  stepped_threads() : session_threads{handler{}, 0, {}} {}

  void report_to(news_sink news, session_sink over) override {
    on_news = std::move(news);
    on_over = std::move(over);
  }
  void serve(shared_work work) override {
    if (work->has_rows())
      begin(std::move(work));
    else
      trips.push_back(std::move(work));
  }
  void drain() override { is_draining = true; }

  void begin(shared_work work) {
    if (work->has_rows() && !is_draining && work->begin())
      calls.push_back(std::move(work));
    else
      on_over(std::move(work));
  }

  static shared_work take_oldest(std::deque<shared_work>& all) {
    CAF_REQUIRE(!all.empty());
    auto work = std::move(all.front());
    all.pop_front();
    return work;
  }

  news_sink on_news;
  session_sink on_over;
  std::deque<shared_work> trips; ///< wait for their next trip
  std::deque<shared_work> calls; ///< wait for their handler
  bool is_draining = false;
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
    send(locks, serve_by{workers});
  }

  void ask(std::uint64_t claim) { send(locks, want{{claim, 1}, claims}); }

  /// A claim on this session, which ends.
  void claim(test::fake_session& on) {
    ask(1);
    on.lend(pool.take(), 10);
    finish_trip(on);
  }

  /// The worker that has waited longest runs its trip on this session.
  void finish_trip(const test::fake_session& on) {
    auto work = stepped_threads::take_oldest(workers->trips);
    const bool may_claim = work->is_fresh()
                           || (!workers->is_draining
                               && work->may_claim(steady()));
    const auto request = work->next_trip(may_claim, steady());
    const bool again = work->on_trip(
      request, on.database().run(request, wall()()), steady());
    workers->on_news(work->news());
    if (again)
      workers->trips.push_back(std::move(work));
    else
      workers->begin(std::move(work));
    messages();
  }

  /// The oldest of the calls ends.
  void answer(handled with) {
    auto work = stepped_threads::take_oldest(workers->calls);
    work->answer({work->calls().at(0)->number(), std::move(with)});
    workers->trips.push_back(std::move(work));
  }

  shared_statements of;
  std::shared_ptr<test::scripted_table> table;
  test::fake_pool pool;
  std::shared_ptr<session_work::settings> rows
    = std::make_shared<session_work::settings>();
  std::shared_ptr<stepped_threads> workers
    = std::make_shared<stepped_threads>();
  claimer claims;
  lock_registry locks;
  test::claimer_log claim_ends;
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(lock_registry_tests, fixture)

CAF_TEST(each claim has a session of its own that its rows settle on) {
  table->insert_ids(1, 2);
  test::fake_session a{*this, table};
  test::fake_session b{*this, table};
  ask(1);
  ask(2);
  CAF_REQUIRE_EQUAL(pool.borrows.size(), 2u);
  a.lend(pool.take(), 10);
  b.lend(pool.take(), 11);
  finish_trip(a);
  finish_trip(b);
  CAF_REQUIRE_EQUAL(workers->calls.size(), 2u);
  CAF_CHECK_EQUAL(claim_ends.counts.size(), 2u);
  answer(ack());
  CAF_CHECK_EQUAL(workers->trips.size(), 1u);
  finish_trip(a); // settles, and finds no more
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
  CAF_CHECK(workers->trips.empty());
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
  finish_trip(on);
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
  finish_trip(on); // not settled, and claimed again at once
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
  CAF_CHECK(workers->trips.empty());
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
  finish_trip(on);
  CAF_CHECK_EQUAL(table->audit().size(), 1u);
  CAF_CHECK_EQUAL(table->size(), 1u);
  CAF_CHECK_EQUAL(pool.returned.size(), 1u);
}

CAF_TEST(a drain gives back the rows that nobody was asked for) {
  table->insert_ids(1, 2);
  test::fake_session a{*this, table};
  test::fake_session b{*this, table};
  ask(1);
  ask(2);
  a.lend(pool.take(), 10);
  b.lend(pool.take(), 11);
  finish_trip(a);
  send(locks, drain{});
  finish_trip(b);
  CAF_REQUIRE_EQUAL(workers->calls.size(), 1u);
  b.finish();
  CAF_CHECK_EQUAL(pool.returned.size(), 1u);
  answer(ack());
  CAF_CHECK(workers->calls.empty());
  finish_trip(a);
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
  finish_trip(on);
  answer(ack());
  finish_trip(on); // not settled, and claimed again at once
  advance(100ms);
  CAF_CHECK(on.waiting.empty());
  *others = 1;
  advance(50ms);
  on.finish();
  CAF_CHECK_EQUAL(pool.returned.size(), 1u);
  CAF_CHECK_EQUAL(table->size(), 1u);
}

CAF_TEST_FIXTURE_SCOPE_END()
