// The low-water mark: where a claim begins to look for due rows.
#define CAF_SUITE claimer_marks
#include "inbox/test/actors.hpp"

#include "claimer_fixture.hpp"

using namespace inbox;
using namespace inbox::actors;

CAF_TEST_FIXTURE_SCOPE(claimer_marks_tests, test::claimer_fixture)

CAF_TEST(claims of a full queue begin at a mark) {
  constexpr time_point due{1h};
  start({.most = 2, .allowed = 1}, true);
  send(claims, credit{6});
  CAF_CHECK(!heard.wants.at(0).order.since);
  answer(2, due);
  CAF_CHECK(heard.wants.at(0).order.since == due);
  // Short, but below the mark there may be more.
  answer(1, due + 1s);
  CAF_REQUIRE_EQUAL(heard.wants.size(), 1u);
  CAF_CHECK(!heard.wants[0].order.since);
  answer(0);
  CAF_CHECK(heard.wants.empty());
}

CAF_TEST(a look below the mark that takes long holds up nobody) {
  constexpr time_point due{1h};
  start({.poll_interval = 1h, .most = 10, .allowed = 2}, true);
  send(claims, credit{10});
  advance(100ms); // past all that a snapshot keeps
  answer(10, due);
  for (int n = 0; n < 10; ++n) {
    send(claims, credit{10});
    CAF_REQUIRE_EQUAL(heard.wants.size(), 1u);
    CAF_CHECK(heard.wants[0].order.since == due);
    answer(10, due);
  }
  send(claims, credit{10});
  answer(0);
  CAF_CHECK(!watch->is_quiet);
  advance(499ms);
  CAF_CHECK(heard.wants.empty());
  advance(1ms); // the longest first pause
  const auto look = take();
  CAF_CHECK(!look.order.since);
  CAF_CHECK_EQUAL(look.order.limit, 5u);
  send(claims, wake{});
  CAF_REQUIRE_EQUAL(heard.wants.size(), 1u);
  CAF_CHECK(heard.wants[0].order.since.has_value());
  answer(0);
  advance(200ms);
  send(claims, claimed{look.order, 5, 0});
  advance(999ms);
  CAF_CHECK(heard.wants.empty());
  advance(1ms);
  CAF_CHECK(!heard.wants.at(0).order.since); // for the wake's sake
  answer(0);
  CAF_CHECK(watch->is_quiet);
  advance(1min);
  CAF_CHECK(heard.wants.empty());
}

CAF_TEST(a queue that no lookout may probe polls at its mark) {
  constexpr time_point due{1h};
  watch->is_kept = true;
  start({.poll_interval = 400ms, .most = 10, .allowed = 2}, true);
  send(claims, credit{10});
  advance(1s); // the next look below the mark waits half a second
  answer(10, due);
  send(claims, credit{10});
  answer(0);
  CAF_CHECK(!watch->is_quiet);
  advance(400ms);
  CAF_CHECK(take().order.since == due);
}

CAF_TEST(a look that waited for a session through an outage hides no row) {
  constexpr time_point due{1h};
  start({.poll_interval = 1h, .most = 10, .allowed = 2}, true);
  send(claims, credit{10});
  const auto look = take();
  advance(45s);
  send(claims,
       claimed{look.order, 10, 10, due, false, sys.clock().now() - 1ms});
  send(claims, credit{10});
  CAF_CHECK(heard.wants.at(0).order.since == due);
  answer(0);
  advance(300ms);
  CAF_CHECK(!heard.wants.at(0).order.since);
}

CAF_TEST(no mark is used first after a wake) {
  start({.most = 2, .allowed = 1}, true);
  send(claims, credit{6});
  send(claims, wake{});
  answer(2, time_point{1h});
  CAF_CHECK(!heard.wants.at(0).order.since);
}

CAF_TEST_FIXTURE_SCOPE_END()
