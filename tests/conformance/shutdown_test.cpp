#define CAF_SUITE conformance_shutdown
#include "inbox/test/conformance.hpp"

using namespace inbox;
using namespace inbox::test;

CONFORMANCE("C-290", "a drained service finishes its work and claims no more") {
  door gate;
  stand s{where};
  s.add_many(30);
  auto& served = s.serve(
    s.queue({.workers = 3, .prefetch = 10, .poll_interval = 50ms}),
    after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 3);
  served.drain();
  s.add();
  gate.open();
  CAF_CHECK(served.stop().has_value());
  CAF_CHECK_EQUAL(s.seen.ended(), 3u);
  CAF_CHECK_EQUAL(s.settlements(), 3);
  CAF_CHECK_EQUAL(s.count(), 28);
  for (const auto& r : s.rows()) {
    CAF_CHECK(!r.locked_until);
    CAF_CHECK_EQUAL(r.attempt.value(), 1); // never started: never counted
  }
}

CONFORMANCE("C-294", "rows in work settle after the drain began") {
  door gate;
  stand s{where};
  const auto done = s.add({.payload = "ack"});
  const auto again = s.add({.payload = "retry"});
  auto& served = s.serve(s.queue({.workers = 2, .lease = 2s}),
                         [&](const call& c, context& ctx) {
                           gate.wait(ctx);
                           return c.payload == "ack" ? ack() : retry();
                         });
  INBOX_UNTIL(s, s.seen.size() == 2);
  served.drain();
  gate.open();
  CAF_CHECK(served.stop().has_value());
  CAF_CHECK_EQUAL(s.settlements(done), 1);
  CAF_CHECK_EQUAL(s.find(again)->attempt.value(), 2);
  CAF_CHECK(!s.find(again)->locked_until);
  CAF_CHECK_EQUAL(s.seen.size(), 2u);
}

CONFORMANCE("C-160", "a drain longer than the lease keeps the row") {
  calls others;
  door gate;
  stand s{where};
  const auto id = s.add();
  auto& served = s.serve(s.queue({.lease = 1s}), after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  served.drain();
  s.serve(s.queue({.poll_interval = 50ms, .lease = 1s}),
          others.answering(ack()));
  const auto begun = host_now();
  INBOX_UNTIL(s, s.find(id)->locked_until > begun + 3s);
  gate.open();
  CAF_CHECK(served.stop().has_value());
  CAF_CHECK_EQUAL(s.settlements(id), 1);
  CAF_CHECK_EQUAL(others.size(), 0u);
}

CONFORMANCE("C-297", "at the drain time-out handlers are told to end") {
  door never;
  std::atomic<stop_reason> why{stop_reason::none};
  stand s{where};
  const auto quick = s.add({.payload = "quick"});
  const auto slow = s.add({.payload = "slow"});
  auto& served = s.serve(
    s.queue({.workers = 2, .lease = 10min, .drain_timeout = 300ms}),
    [&](const call& c, context& ctx) -> handled {
      if (c.payload == "quick")
        return ack();
      never.wait(ctx);
      why = ctx.why();
      return cut_short();
    });
  INBOX_UNTIL(s, s.seen.size() == 2);
  CAF_CHECK(served.stop().has_value());
  CAF_CHECK(why == stop_reason::draining);
  CAF_CHECK_EQUAL(s.settlements(quick), 1);
  CAF_CHECK(!s.find(slow)->locked_until);
  CAF_CHECK_EQUAL(s.find(slow)->attempt.value(),
                  1); // a stop is no failure
  const std::string lock = s.is_sqlite() ? "" : " FOR UPDATE SKIP LOCKED";
  CAF_CHECK_EQUAL(s.db().ask("SELECT id FROM jobs" + lock).size(), 1u);
}

CONFORMANCE("B70", "a second drain ends at once, however long the time-out") {
  door never;
  stand s{where};
  const auto id = s.add();
  auto& served = s.serve(s.queue({.lease = 10min, .drain_timeout = 1h}),
                         after(never, cut_short()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  served.drain();
  INBOX_UNTIL(s, s.figures(served).in_work == 1);
  served.drain(true);
  CAF_CHECK(served.stop().has_value());
  CAF_CHECK(!s.find(id)->locked_until);
}

CONFORMANCE("B70", "a row that is retried at once for ever holds up no drain") {
  stand s{where};
  const auto id = s.add();
  auto& served = s.serve(s.queue({.drain_timeout = 1h}), retry());
  INBOX_UNTIL(s, s.seen.size() > 20);
  CAF_CHECK(served.stop().has_value()); // without its time-out of an hour
  CAF_CHECK(!s.find(id)->locked_until);
}

CONFORMANCE("B71", "a stuck handler is left behind and its row released") {
  // Outlive everything: the handler's thread is still in them at the end.
  static auto& stuck = *new door;
  static auto& seen = *new calls;
  const auto before = seen.size();
  const auto ended = seen.ended();
  stand s{where};
  const auto id = s.add();
  s.how_served.drain_grace = 200ms;
  {
    auto settings = s.how_served;
    std::atomic<int> told{0};
    settings.log = [&](const log_entry& e) {
      told += e.text.find("did not stop in time") != std::string::npos;
    };
    service served{s.make_pool(), std::move(settings)};
    served.serve(s.queue({.lease = 10min, .drain_timeout = 200ms}),
                 seen.answering([](const call&, context&) {
                   stuck.wait(); // for a minute, deaf to everything
                   return ack();
                 }));
    unbox(served.start());
    INBOX_UNTIL(s, seen.size() == before + 1);
    CAF_CHECK(served.stop().has_value());
    CAF_CHECK_EQUAL(told.load(), 1);
    CAF_CHECK(!s.find(id)->locked_until);
  } // the service ends although the handler still runs
  CAF_CHECK_EQUAL(seen.ended(), ended);
  s.serve(s.queue(), ack());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.settlements(id), 1);
}

CAF_TEST(the longest grace lets a handler finish) {
  door gate;
  stand s{cell::sqlite_lease};
  const auto id = s.add();
  s.how_served.drain_grace = duration::max();
  auto& served = s.serve(s.queue({.lease = 1s, .drain_timeout = 0s}),
                         [&](const call&, context&) {
                           gate.wait();
                           return ack();
                         });
  INBOX_UNTIL(s, s.seen.size() == 1);
  const auto leased_until = s.find(id)->locked_until;
  served.drain();
  INBOX_UNTIL(s, s.find(id)->locked_until > leased_until);
  gate.open();
  CAF_CHECK(served.stop().has_value());
  CAF_CHECK_EQUAL(s.settlements(id), 1);
}

CAF_TEST(the longest wait lasts until the drain) {
  stand s{cell::sqlite_lease};
  auto& served = s.make_service();
  served.serve(s.queue({.poll_interval = 100ms}), adapt([&](std::string_view) {
                 served.drain();
                 return ack();
               }));
  unbox(served.start());
  s.add();
  CAF_CHECK(served.wait(duration::max()));
}
