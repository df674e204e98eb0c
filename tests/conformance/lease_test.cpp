#define CAF_SUITE conformance_lease
#include "inbox/test/conformance.hpp"

using namespace inbox;
using namespace inbox::test;

CONFORMANCE("C-150", "a claim is committed before its handler runs") {
  door gate;
  stand s{where};
  const auto id = s.add();
  auto& served = s.serve(s.queue({.lease = 30s}), after(gate, retry()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  const auto held = s.find(id).value();
  CAF_CHECK_EQUAL(held.attempt.value(), 2);
  CAF_CHECK(held.locked_until > s.seen.all()[0].at + 20s);
  // A whole second, and a small fraction that tells claims apart.
  CAF_CHECK(held.locked_until->time_since_epoch() % 1s < 63ms);
  CAF_CHECK_EQUAL(s.seen.all()[0].attempt, 1u);
  served.drain();
  gate.open();
  CAF_CHECK(served.stop().has_value());
  CAF_CHECK_EQUAL(s.find(id)->attempt.value(), 2);
  CAF_CHECK(!s.find(id)->locked_until);
}

CONFORMANCE("C-153", "a lease goes on while its handler runs") {
  door gate;
  stand s{where};
  const auto id = s.add();
  s.serve(s.queue({.workers = 2, .poll_interval = 50ms, .lease = 1s}),
          after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  const auto first = s.find(id)->locked_until.value();
  INBOX_UNTIL(s, s.find(id)->locked_until >= first + 3s);
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 1u);
  CAF_CHECK_EQUAL(s.settlements(id), 1);
}

CONFORMANCE("C-153", "rows that wait behind slow handlers keep their lease") {
  door gate;
  stand s{where};
  s.add_many(20);
  s.serve(
    s.queue({.workers = 2, .prefetch = 20, .poll_interval = 50ms, .lease = 1s}),
    after(gate, ack()));
  auto& other = s.serve(s.queue({.poll_interval = 50ms, .lease = 1s}),
                        after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 3);
  const auto begun = host_now();
  INBOX_UNTIL(s, s.rows().front().locked_until > begun + 3s);
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
  INBOX_UNTIL(s, s.figures(other).held == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 20u);
  CAF_CHECK_EQUAL(s.settlements(), 20);
}

CONFORMANCE("C-154", "a late holder changes nothing") {
  calls current;
  door gate;
  stand s{where};
  const auto id = s.add();
  auto& first = s.serve(s.queue({.lease = 30s}), after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  s.take_over(id);
  const auto taken = s.find(id).value();
  gate.open();
  INBOX_UNTIL(s, s.figures(first).lost == 1);
  CAF_CHECK_EQUAL(s.settlements(), 0);
  CAF_CHECK(s.find(id)->locked_until == taken.locked_until);
  CAF_CHECK(s.find(id)->attempt == taken.attempt);
  CAF_CHECK(s.logged("settled too late", log_level::warning) == 1);
  s.stop(first);
  s.end_leases();
  s.serve(s.queue(), current.answering(ack()));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(current.size(), 1u);
}

CONFORMANCE("C-154", "neither do its retry, its drop and its dead letter") {
  for (const auto& answer : {retry(), retry_after(1min), drop(), retry()}) {
    door gate;
    stand s{where};
    const auto id = s.add({.attempt = 2});
    const auto& first = s.serve(
      s.queue({.lease = 30s,
               .max_attempts = answer == retry() ? 2u : 9u,
               .dead_letter = "dead"}),
      after(gate, answer));
    INBOX_UNTIL(s, s.seen.size() == 1);
    s.take_over(id);
    const auto taken = s.find(id).value();
    gate.open();
    INBOX_UNTIL(s, s.figures(first).lost == 1);
    const auto now = s.find(id).value();
    CAF_CHECK(now.locked_until == taken.locked_until);
    CAF_CHECK(now.attempt == taken.attempt && now.group == taken.group
              && now.due == taken.due);
  }
}

CONFORMANCE("C-154", "either half of the token alone keeps a late holder out") {
  for (const bool same_attempt : {true, false}) {
    door gate;
    stand s{where};
    const auto id = s.add();
    const auto& first = s.serve(s.queue({.lease = 30s}), after(gate, ack()));
    INBOX_UNTIL(s, s.seen.size() == 1);
    s.db().run("UPDATE jobs SET "
               + (same_attempt ? "locked_until = "
                                   + s.db().instant(lease_end(host_now(), 1h))
                               : "attempt = attempt + 1"));
    gate.open();
    INBOX_UNTIL(s, s.figures(first).lost == 1);
    CAF_CHECK(s.find(id).has_value());
    CAF_CHECK_EQUAL(s.settlements(), 0);
  }
}

CONFORMANCE("C-156", "a delivery reports the count from before its claim") {
  door gate;
  stand s{where};
  const auto id = s.add();
  s.serve(s.queue(), after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  CAF_CHECK_EQUAL(s.find(id)->attempt.value(), 2);
  CAF_CHECK_EQUAL(s.seen.all()[0].attempt, 1u);
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
}

CONFORMANCE("C-159", "a handler stopped early gives its row back at once") {
  door never;
  stand s{where};
  const auto id = s.add();
  auto& served = s.serve(s.queue({.lease = 10min}), after(never, cut_short()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  served.drain(true);
  CAF_CHECK(served.stop().has_value());
  CAF_CHECK(!s.find(id)->locked_until);
  CAF_CHECK_EQUAL(s.find(id)->attempt.value(), 1); // a stop is no failure
  calls again;
  s.serve(s.queue(), again.answering(ack()));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(again.all().at(0).attempt, 1u);
}

CONFORMANCE("B17", "busy handlers longer than their lease run once") {
  std::atomic<bool> enough{false};
  stand s{where};
  s.add();
  s.add();
  const auto spin = [&](const call&, context& ctx) {
    while (!enough && !ctx.stopping().stop_requested()) {
    }
    return ack();
  };
  const subscription_settings how{
    .workers = 2, .poll_interval = 50ms, .lease = 1s};
  s.serve(s.queue(how), spin);
  INBOX_UNTIL(s, s.seen.size() == 2);
  s.serve(s.queue(how), spin);
  const auto begun = host_now();
  INBOX_UNTIL(s, s.rows()[0].locked_until > begun + 4s
                   && s.rows()[1].locked_until > begun + 4s);
  enough = true;
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 2u);
}

CONFORMANCE("B19", "a handler is told that its lease is lost") {
  door never;
  std::atomic<stop_reason> why{stop_reason::none};
  stand s{where};
  const auto id = s.add();
  const auto& first = s.serve(s.queue({.lease = 2s}),
                              [&](const call&, context& ctx) {
                                never.wait(ctx);
                                why = ctx.why();
                                return ack();
                              });
  INBOX_UNTIL(s, s.seen.size() == 1);
  s.take_over(id);
  INBOX_UNTIL(s, why == stop_reason::lease_lost);
  INBOX_UNTIL(s, s.figures(first).lost == 1);
  CAF_CHECK_EQUAL(s.settlements(), 0);
  CAF_CHECK(s.find(id).has_value());
}
