#define CAF_SUITE shared_session
#include "inbox/test/fakes.hpp"

#include "inbox/actors/sessions/shared_session.hpp"

using namespace inbox;
using namespace inbox::actors;

namespace {

/// Who sends trips, as a settler does.
struct sender {
  std::vector<lent> loans;
  std::vector<trip_done> ends;
  borrower actor;
};

struct fixture : test::actor_fixture, test::session_log {
  fixture()
    : pool{*this},
      on{keep(spawn_recorder(sys, static_cast<test::session_log&>(*this)))},
      shared{keep(spawn_shared_session(sys, pool.actor))} {
    for (auto& s : senders)
      s.actor = keep(sys.spawn(
        [](borrower::pointer, sender* to) -> borrower::behavior_type {
          return {[to](const lent& l) { to->loans.push_back(l); },
                  [](const not_lent&) {},
                  [to](const trip_done& t) { to->ends.push_back(t); }};
        },
        &s));
  }

  static trip claims() {
    trip t;
    t.claim = claim_order{1, 1};
    return t;
  }
  static trip settles() {
    auto t = claims();
    t.settlements.emplace_back().delivery = 1;
    return t;
  }

  void give(std::size_t by, trip t) {
    send(shared, run_trip{0, std::move(t), senders[by].actor, {}});
  }

  /// Lends the session for the oldest request. @returns its purpose.
  loan_purpose lend_next() {
    const auto b = pool.take();
    send(b.asks, lent{b.ticket, ++loans, on});
    return b.purpose;
  }

  /// Ends the oldest commit. @param refused whether its trips cannot share it.
  void finish(duration took = 1ms, bool refused = false) {
    CAF_REQUIRE(!together.empty());
    auto r = std::move(together.front());
    together.erase(together.begin());
    trip_done over;
    over.loan = r.loan;
    over.since = steady();
    over.is_well = !refused;
    if (refused)
      over.refused = std::move(r.trips);
    advance(took);
    send(r.asks, std::move(over));
  }

  std::array<sender, 4> senders;
  test::fake_pool pool;
  session on;
  shared_session shared;
  loan_number loans = 0;
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(shared_session_tests, fixture)

CAF_TEST(it is lent to many at once) {
  for (auto& s : senders)
    send(shared, borrow{7, loan_purpose::settle, s.actor});
  for (const auto& s : senders) {
    CAF_REQUIRE_EQUAL(s.loans.size(), 1u);
    CAF_CHECK_EQUAL(s.loans[0].ticket, 7u);
  }
  CAF_CHECK(pool.borrows.empty());
}

CAF_TEST(what waits while two commits run leaves in the next one) {
  give(0, claims());
  CAF_CHECK(lend_next() == loan_purpose::quick_claim);
  give(1, settles());
  CAF_CHECK(lend_next() == loan_purpose::settle);
  give(2, settles());
  give(3, claims());
  CAF_CHECK(pool.borrows.empty());
  finish();
  CAF_CHECK(lend_next() == loan_purpose::settle);
  CAF_REQUIRE_EQUAL(together.size(), 2u);
  CAF_CHECK_EQUAL(together.back().trips.size(), 2u);
}

CAF_TEST(a full commit does not wait for the two that run) {
  auto large = claims();
  large.claim->limit = 500;
  for (std::size_t by = 0; by < 2; ++by) {
    give(by, claims());
    lend_next();
  }
  give(2, large);
  CAF_CHECK(pool.borrows.empty());
  give(3, large);
  give(0, large);
  lend_next();
  CAF_REQUIRE_EQUAL(together.size(), 3u);
  CAF_CHECK_EQUAL(together.back().trips.size(), 2u);
  CAF_CHECK(pool.borrows.empty());
}

CAF_TEST(trips that cannot share a commit run one by one) {
  give(0, settles());
  lend_next();
  give(1, settles());
  lend_next();
  give(2, settles());
  give(3, settles());
  finish();
  lend_next();
  finish();
  finish(1ms, true);
  CAF_REQUIRE_EQUAL(pool.borrows.size(), 2u);
  lend_next();
  lend_next();
  CAF_REQUIRE_EQUAL(together.size(), 2u);
  CAF_CHECK_EQUAL(together[0].trips.size(), 1u);
  CAF_CHECK(together[0].trips[0].asks == senders[2].actor);
}

CAF_TEST(a slow queue runs by itself until it is quick again) {
  give(0, settles());
  lend_next();
  finish(1s);
  give(0, settles());
  give(1, settles());
  CAF_REQUIRE_EQUAL(pool.borrows.size(), 2u); // each by itself
  lend_next();
  lend_next();
  finish();
  finish();
  give(0, settles());
  give(1, settles());
  lend_next();
  CAF_REQUIRE_EQUAL(together.size(), 1u);
  CAF_CHECK_EQUAL(together[0].trips.size(), 2u);
}

CAF_TEST(a queue that drains takes back a claim that has not left) {
  give(0, claims());
  give(1, claims());
  send(shared, withdraw{0, senders[0].actor});
  CAF_REQUIRE_EQUAL(senders[0].ends.size(), 1u);
  CAF_CHECK_EQUAL(senders[0].ends[0].claim_rows, 0u);
  send(shared, withdraw{0, senders[1].actor});
  lend_next();
  CAF_CHECK(together.empty());
  CAF_REQUIRE_EQUAL(pool.returned.size(), 1u);
}

CAF_TEST(B69 a claim that may wait for a lock leaves the last session free) {
  give(0, claims());
  lend_next();
  CAF_CHECK(!together.at(0).waits);
  finish(1ms, true);
  CAF_CHECK(lend_next() == loan_purpose::claim);
  CAF_CHECK(together.at(0).waits);
}

CAF_TEST(a claim that was refused among others needs no second free session) {
  give(0, claims());
  give(1, claims());
  lend_next();
  finish(1ms, true);
  CAF_CHECK(lend_next() == loan_purpose::quick_claim);
  CAF_CHECK(!together.at(0).waits);
}

CAF_TEST(nobody waits for long behind two commits that do not end) {
  give(0, settles());
  lend_next();
  give(1, settles());
  lend_next();
  give(2, settles());
  advance(10ms);
  CAF_CHECK(pool.borrows.empty());
  advance(40ms);
  CAF_CHECK(lend_next() == loan_purpose::settle);
  CAF_CHECK(together.back().trips.at(0).asks == senders[2].actor);
}

CAF_TEST(a queue that drains takes back a claim that waits by itself) {
  give(0, claims());
  give(1, claims());
  lend_next();
  finish(1ms, true);
  for (const auto& s : senders)
    send(shared, withdraw{0, s.actor});
  CAF_CHECK_EQUAL(pool.withdrawn.size(), 2u);
  send(shared, not_lent{pool.take().ticket});
  lend_next(); // before the pool has heard of it
  CAF_CHECK(together.empty());
  CAF_CHECK_EQUAL(pool.returned.size(), 2u);
  CAF_CHECK_EQUAL(senders[0].ends.size(), 1u);
  CAF_CHECK_EQUAL(senders[1].ends.size(), 1u);
}

CAF_TEST(while no session can be had claims are refused and settlements wait) {
  const failure down{errc::connect, "the database does not listen"};
  give(0, claims());
  give(1, settles());
  const auto asked = pool.take();
  CAF_CHECK(asked.purpose == loan_purpose::quick_claim);
  send(asked.asks, not_lent{asked.ticket, down});
  CAF_REQUIRE_EQUAL(senders[0].ends.size(), 1u);
  CAF_CHECK(!*senders[0].ends[0].result.claim);
  CAF_CHECK(senders[1].ends.empty());
  CAF_CHECK(lend_next() == loan_purpose::settle);
}

CAF_TEST(what waits is answered when the pool closes and it ends with it) {
  give(0, settles());
  const auto before = alive();
  caf::anon_send_exit(pool.actor, caf::exit_reason::user_shutdown);
  messages();
  CAF_REQUIRE_EQUAL(senders[0].ends.size(), 1u);
  CAF_CHECK(senders[0].ends[0].result.settlements[0].went
            == settled::how::failed);
  CAF_CHECK_EQUAL(alive(), before - 2);
}

CAF_TEST_FIXTURE_SCOPE_END()
