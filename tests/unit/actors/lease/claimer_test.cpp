#define CAF_SUITE claimer
#include "inbox/test/actors.hpp"

#include "claimer_fixture.hpp"
#include "inbox/actors/queue/wake_delay.hpp"
#include "inbox/test/recorders.hpp"

using namespace inbox;
using namespace inbox::actors;

CAF_TEST_FIXTURE_SCOPE(claimer_tests, test::claimer_fixture)

CAF_TEST(C-115 a failed claim pauses one second whatever the poll interval) {
  for (const auto poll : {duration{20ms}, duration{1h}}) {
    start({.poll_interval = poll});
    send(claims, credit{1});
    fail();
    send(claims, wake{});
    send(claims, credit{5});
    advance(999ms);
    CAF_CHECK(heard.wants.empty());
    advance(1ms);
    CAF_CHECK_EQUAL(heard.wants.size(), 1u);
    heard.wants.clear();
  }
}

CAF_TEST(a run of failed claims writes one line to the log) {
  start({});
  send(claims, credit{1});
  for (int n = 0; n < 10; ++n) {
    fail();
    advance(1s);
  }
  CAF_CHECK_EQUAL(log.count(log_level::warning), 1u);
  CAF_CHECK_EQUAL(counters->get<&queue_snapshot::failed_claims>(), 10u);
  answer(0);
  advance(1s);
  fail(); // the same outage
  CAF_CHECK_EQUAL(log.count(log_level::warning), 1u);
  advance(1s);
  answer(0);
  advance(10s);
  fail();
  CAF_CHECK_EQUAL(log.count(log_level::warning), 2u);
}

CAF_TEST(C-230 a full claim is followed at once and a short one by the poll) {
  start({.poll_interval = 2s, .most = 10});
  send(claims, credit{25});
  answer(10);
  CAF_REQUIRE_EQUAL(heard.wants.size(), 1u);
  answer(4);
  advance(1999ms);
  CAF_CHECK(heard.wants.empty());
  advance(1ms);
  CAF_REQUIRE_EQUAL(heard.wants.size(), 1u);
  CAF_CHECK_EQUAL(heard.wants[0].order.limit, 10u);
}

CAF_TEST(a paused queue is left alone and looked at once it is resumed) {
  start({.poll_interval = 1s, .most = 10});
  send(claims, credit{20});
  send(claims, set_paused{true});
  CAF_CHECK(counters->is_paused());
  answer(10); // there are more
  send(claims, wake{});
  send(claims, credit{5});
  advance(10s);
  CAF_CHECK(heard.wants.empty());
  CAF_CHECK(!watch->is_quiet);
  send(claims, set_paused{false});
  CAF_CHECK(!heard.wants.empty());
}

CAF_TEST(a quiet queue leaves its polls to who looks in its place) {
  watch->is_kept = true;
  start({.poll_interval = 1s});
  send(claims, credit{5});
  CAF_CHECK(!watch->is_quiet);
  answer(0);
  CAF_CHECK(watch->is_quiet);
  advance(29s);
  CAF_CHECK(heard.wants.empty());
  advance(1s); // and trusts nobody for ever
  answer(0);
  watch->is_kept = false;
  send(claims, announced{});
  answer(0);
  advance(1s);
  CAF_CHECK_EQUAL(heard.wants.size(), 1u);
}

CAF_TEST(a turn of the lookout is one poll and ends no rest) {
  watch->is_kept = true;
  second_look = 20ms;
  start({.poll_interval = 1s});
  send(claims, credit{5});
  answer(0);
  send(claims, poll{poll::timer::turn});
  answer(0);
  advance(29s);
  CAF_CHECK(heard.wants.empty());
  send(claims, poll{poll::timer::turn});
  fail();
  send(claims, poll{poll::timer::turn});
  CAF_CHECK(heard.wants.empty());
}

CAF_TEST(C-115 a failed claim is tried again whoever looks) {
  watch->is_kept = true;
  start({.poll_interval = 1h});
  send(claims, credit{1});
  fail();
  CAF_CHECK(!watch->is_quiet);
  advance(1s);
  CAF_CHECK_EQUAL(heard.wants.size(), 1u);
}

CAF_TEST(C-262 where claims may pass over a free row one looks again) {
  second_look = 20ms;
  start({.poll_interval = 1h});
  send(claims, credit{500});
  answer(0);
  for (int wakes = 0; wakes < 100; ++wakes) {
    send(claims, wake{});
    answer(1);
    advance(19ms);
    CAF_CHECK(heard.wants.empty());
    advance(11ms);
    answer(0);
    advance(1s);
    CAF_CHECK(heard.wants.empty()); // once for each wake
  }
  CAF_CHECK(timers() <= 2);
}

CAF_TEST(C-262 it looks less and less often until the row of a wake is found) {
  second_look = 20ms;
  start({.poll_interval = 1h});
  send(claims, wake{});
  send(claims, credit{5});
  for (const auto wait : {20ms, 80ms, 320ms, 1280ms}) {
    answer(0);
    advance(wait - 1ms);
    CAF_CHECK(heard.wants.empty());
    advance(wait / 2 + 1ms);
  }
  answer(1);
  advance(10s);
  answer(0);
  advance(59min);
  CAF_CHECK(heard.wants.empty());
}

CAF_TEST(B27 recalled credit is repaid once no claim is under way) {
  test::supervisor_log told;
  start({});
  send(claims, credit{5});
  send(claims, recall{creditor{keep(test::spawn_recorder(sys, told))}});
  send(claims, wake{});
  CAF_CHECK_EQUAL(told.repayments, 0);
  answer(1);
  CAF_CHECK_EQUAL(told.repayments, 1);
  CAF_CHECK(heard.wants.empty());
  send(claims, credit{2});
  CAF_CHECK_EQUAL(take().order.limit, 2u); // the wake is not forgotten
}

CAF_TEST(C-262 a wake that comes during a claim is answered by another) {
  start({.poll_interval = 1h});
  send(claims, credit{5});
  send(claims, wake{});
  CAF_REQUIRE_EQUAL(heard.wants.size(), 1u);
  answer(0);
  CAF_REQUIRE_EQUAL(heard.wants.size(), 1u);
  answer(0);
  CAF_CHECK(heard.wants.empty());
}

CAF_TEST(B44 who never gets what is announced looks now and then) {
  start({.poll_interval = 1h});
  send(claims, credit{5});
  answer(0);
  int looks = 0;
  for (int n = 0; n < 5000; ++n) {
    send(claims, announced{});
    advance(1ms);
    for (; !heard.wants.empty(); ++looks)
      answer(0);
  }
  CAF_MESSAGE("looks: " << looks);
  CAF_CHECK(looks > 20);
  CAF_CHECK(looks < 250);
  CAF_CHECK(timers() <= 2u); // and the poll's
  advance(wake_delay::longest);
  heard.wants.clear();
}

CAF_TEST(B44 who gets what is announced looks at once) {
  start({.poll_interval = 1h});
  send(claims, credit{5});
  answer(0);
  for (std::uint32_t n = 1; n < 100; ++n) {
    send(claims, announced{});
    answer(n % 2); // an earlier claim had the others
    send(claims, credit{n % 2});
  }
  for (int n = 0; n < 10; ++n) { // now others are faster
    send(claims, announced{});
    advance(wake_delay::longest);
    answer(0);
  }
  send(claims, announced{});
  advance(wake_delay::longest);
  answer(1);
  send(claims, announced{});
  CAF_CHECK_EQUAL(heard.wants.size(), 1u);
}

CAF_TEST(ten processes claim fewer than three times for each job) {
  struct process {
    wake_delay delay;
    std::optional<instant> claims_at;
  };
  std::array<process, 10> all;
  constexpr int jobs = 1000;
  int claims = 0;
  int late = 0;
  instant now{1h};
  for (int job = 0; job < jobs; ++job) {
    const auto announced_at = now;
    bool is_waiting = true;
    for (auto& each : all)
      if (const auto wait = each.delay.on_announced(now))
        each.claims_at = now + *wait;
    // Claims that begin within the same millisecond have the same chance.
    for (; now < announced_at + 20ms; now += 1ms) {
      std::ranges::shuffle(all, random_source());
      for (auto& each : all) {
        if (each.claims_at.value_or(instant::max()) >= now + 1ms)
          continue;
        ++claims;
        late += is_waiting && now > announced_at ? 1 : 0;
        each.claims_at.reset();
        each.delay.on_look();
        each.delay.on_claimed(std::exchange(is_waiting, false), now);
      }
    }
    CAF_REQUIRE(!is_waiting);
  }
  CAF_CHECK_LESS(claims, 3 * jobs);
  CAF_CHECK_EQUAL(late, 0);
}

CAF_TEST(a rare job waits little for a process that has missed the others) {
  wake_delay delay;
  instant now{1h};
  for (int job = 0; job < 20; ++job) {
    now += 1s;
    CAF_CHECK(delay.on_announced(now).value_or(1h) < 10ms);
    delay.on_look();
    delay.on_claimed(false, now);
  }
}

CAF_TEST(the limits in flight never exceed the credit) {
  start({.most = 10, .allowed = 4});
  send(claims, credit{24});
  answer(10);
  std::uint32_t promised = 0;
  for (const auto& w : heard.wants)
    promised += w.order.limit;
  CAF_CHECK_EQUAL(promised, 14u);
  CAF_CHECK_EQUAL(heard.wants.size(), 2u);
}

CAF_TEST(wakes beyond count leave one timer) {
  start({.poll_interval = 1h});
  send(claims, credit{5});
  answer(0);
  for (int n = 0; n < 1000; ++n) {
    send(claims, wake{});
    answer(0);
    advance(1ms);
  }
  CAF_CHECK_EQUAL(timers(), 1u);
  advance(1h - 2ms);
  CAF_CHECK(heard.wants.empty());
  advance(2ms);
  CAF_CHECK_EQUAL(heard.wants.size(), 1u);
}

CAF_TEST(a drain tells the carrier and ends with the claim in flight) {
  start({});
  send(claims, credit{5});
  send(claims, drain{});
  CAF_CHECK_EQUAL(heard.drains, 1);
  CAF_CHECK_EQUAL(alive(), 2u);
  answer(5);
  CAF_CHECK_EQUAL(alive(), 1u);
  CAF_CHECK(heard.wants.empty());
}

CAF_TEST(a drain of an idle claimer ends it at once) {
  start({.poll_interval = 1h});
  send(claims, credit{5});
  answer(0);
  send(claims, drain{});
  CAF_CHECK_EQUAL(alive(), 1u);
}

CAF_TEST_FIXTURE_SCOPE_END()
