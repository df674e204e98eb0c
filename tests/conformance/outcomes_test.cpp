#define CAF_SUITE conformance_outcomes
#include "inbox/test/conformance.hpp"

#include "inbox/json.hpp"

#include <future>

using namespace inbox;
using namespace inbox::test;

CONFORMANCE("C-120", "an acknowledged or dropped row is deleted exactly once") {
  for (const auto& answer : {ack(), drop()}) {
    stand s{where};
    const auto id = s.add();
    const auto& served = s.serve(s.queue(), answer);
    INBOX_UNTIL(s, s.count() == 0);
    CAF_CHECK_EQUAL(s.settlements(id), 1);
    CAF_CHECK_EQUAL(s.seen.size(), 1u);
    INBOX_UNTIL(s, s.figures(served).acked + s.figures(served).dropped == 1);
    CAF_CHECK_EQUAL(s.figures(served).acked, answer == ack() ? 1u : 0u);
  }
}

CONFORMANCE("C-120", "where the table can mark a row it is marked, once") {
  for (const auto& answer : {ack(), drop()}) {
    stand s{where, {.processed_at = true}};
    const auto id = s.add();
    s.serve(s.queue({.poll_interval = 50ms}), answer);
    INBOX_UNTIL(s, s.find(id)->processed_at.has_value());
    CAF_CHECK(!s.find(id)->locked_until);
    // A row that is due behind it: the marked one is not claimed again.
    const auto next = s.add();
    INBOX_UNTIL(s, s.find(next)->processed_at.has_value());
    CAF_CHECK_EQUAL(s.seen.size(), 2u);
    CAF_CHECK_EQUAL(s.settlements(id), 1);
  }
}

CONFORMANCE("C-121", "a retry returns at once, and reports the next attempt") {
  stand s{where};
  s.add();
  s.serve(s.queue({.poll_interval = 1h}), once(retry()));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 2u);
  CAF_CHECK_EQUAL(s.seen.all()[0].attempt, 1u);
  CAF_CHECK_EQUAL(s.seen.all()[1].attempt, 2u);
  CAF_CHECK_EQUAL(s.settlements(), 1);
}

CONFORMANCE("C-122", "a delayed retry waits in the table until it is due") {
  stand s{where};
  const auto id = s.add();
  s.serve(s.queue({.poll_interval = 50ms}), once(retry_after(700ms)));
  std::optional<stored> waiting;
  INBOX_UNTIL(s, s.seen.size() == 1 && (waiting = s.find(id))
                   && waiting->attempt == 2 && !waiting->locked_until
                   && waiting->due > host_now());
  CAF_CHECK(waiting->due > s.seen.all()[0].at + 700ms);
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 2u);
  CAF_CHECK(s.seen.all()[1].at >= *waiting->due);
}

CONFORMANCE("C-123", "without a due time a delayed retry returns at once") {
  stand s{where, {.retry_after = false}};
  s.add();
  s.serve(s.queue({.poll_interval = 1h}), once(retry_after(1h)));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 2u);
  CAF_CHECK(s.logged("no retry_after column", log_level::warning) == 1);
}

CONFORMANCE("C-124", "a delivery reports the attempt from before its claim") {
  stand s{where};
  const auto fresh = s.add();
  const auto seventh = s.add({.attempt = 7});
  s.serve(s.queue(), ack());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.of(fresh).at(0).attempt, 1u);
  CAF_CHECK_EQUAL(s.seen.of(seventh).at(0).attempt, 7u);
}

CONFORMANCE("C-124", "a table that counts no attempts reports none") {
  stand s{where, {.attempt = false}};
  s.add();
  s.serve(s.queue(), [&](const call&, context&) {
    return s.seen.size() < 3 ? retry() : ack();
  });
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 3u);
  for (const auto& c : s.seen.all())
    CAF_CHECK(!c.counted && c.attempt == 1);
}

CONFORMANCE("C-126", "the last failing delivery moves the row to its group") {
  for (const auto& answer : {retry(), retry_after(0s)}) {
    stand s{where};
    const auto id = s.add();
    s.serve(s.queue({.poll_interval = 50ms,
                     .max_attempts = 3,
                     .dead_letter = "emails.dead"}),
            answer);
    INBOX_UNTIL(s, s.find(id)->group == "emails.dead");
    CAF_CHECK_EQUAL(s.seen.size(), 3u);
    CAF_CHECK(!s.find(id)->locked_until);
    // The row lock form counted two retries, the others three claims.
    CAF_CHECK_EQUAL(s.find(id)->attempt.value(), s.counts_at_claim() ? 4 : 3);
    CAF_CHECK(s.logged("dead-lettered", log_level::warning) == 1);
    CAF_CHECK_EQUAL(s.settlements(), 0);
  }
}

CONFORMANCE("C-126", "a cap of one moves the row at its first failure") {
  stand s{where};
  const auto id = s.add();
  s.serve(s.queue({.max_attempts = 1, .dead_letter = "dead"}), retry());
  INBOX_UNTIL(s, s.find(id)->group == "dead");
  CAF_CHECK_EQUAL(s.seen.size(), 1u);
}

CONFORMANCE("C-126", "an ack or a drop at the cap ends the row") {
  for (const auto& answer : {ack(), drop()}) {
    stand s{where};
    s.add({.attempt = 3});
    s.serve(s.queue({.max_attempts = 3, .dead_letter = "dead"}), answer);
    INBOX_UNTIL(s, s.count() == 0);
    CAF_CHECK_EQUAL(s.seen.size(), 1u);
  }
}

CONFORMANCE("C-127", "without groups the dead letter is a table") {
  stand s{where, {.group = false}};
  const auto queue = s.queue(
    {.max_attempts = 2, .dead_letter = s.name("jobs_dead")});
  s.create(queue);
  const std::string octets{"\0\xff", 2};
  const auto id = s.add({.payload = octets});
  s.serve(queue, retry());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 2u);
  CAF_CHECK_EQUAL(s.db().count("SELECT id FROM jobs_dead WHERE payload = "
                               + s.db().octets(octets)),
                  id);
  CAF_CHECK_EQUAL(s.settlements(id), 1);
}

CONFORMANCE("C-129", "rows that do not decode count towards the cap") {
  stand s{where};
  const auto id = s.add({.payload = "{"});
  const auto& served = s.serve(s.queue({.max_attempts = 2,
                                        .dead_letter = "dead",
                                        .on_decode_failure = retry_it}),
                               adapt([](const std::vector<int>&) {}));
  INBOX_UNTIL(s, s.find(id)->group == "dead");
  CAF_CHECK_EQUAL(s.figures(served).undecodable, 2u);
}

CONFORMANCE("C-131", "payload octets and headers arrive as they were written") {
  for (const auto& octets : {std::string{"\x00\xff\xfe\n", 4}, std::string{}}) {
    stand s{where, {.headers = true}};
    s.add(
      {.payload = octets, .headers = R"({"x-tenant":"acme","u":"\u00e9"})"});
    std::promise<std::string> got;
    std::promise<header_map> headers;
    s.serve(s.queue(), adapt([&](std::string_view in, context& ctx) {
              got.set_value(std::string{in});
              headers.set_value(unbox(ctx.headers()));
            }));
    INBOX_UNTIL(s, s.count() == 0);
    CAF_CHECK(got.get_future().get() == octets);
    const auto h = headers.get_future().get();
    CAF_CHECK_EQUAL(h.at("x-tenant"), "acme");
    CAF_CHECK_EQUAL(h.at("u"), "\xc3\xa9");
  }
}

CONFORMANCE("C-132", "a refused settlement is tried again, its handler not") {
  stand s{where};
  const auto stuck = s.add();
  const auto fine = s.add();
  s.keep_from_ending(stuck);
  s.serve(s.queue({.poll_interval = 50ms, .lease = 1s}), ack());
  INBOX_UNTIL(s, !s.find(fine));
  INBOX_UNTIL(s, s.logged("event=ack") >= 2);
  CAF_CHECK(s.find(stuck).has_value());
  // The cause is told of once.
  CAF_CHECK_EQUAL(s.logged("event=ack", log_level::error), 1u);
  CAF_CHECK_EQUAL(s.logged("not this one", log_level::error), 1u);
  s.let_end();
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.settlements(), 2);
  CAF_CHECK_EQUAL(s.seen.of(stuck).size(), 1u);
}

CONFORMANCE("C-133", "a row in work is not started twice in one process") {
  door gate;
  stand s{where};
  const auto id = s.add();
  s.serve(s.queue({.workers = 3, .poll_interval = 50ms, .lease = 2s}),
          after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  // Somebody takes the lease off: the row is claimable, and is claimed again.
  // Then a row behind it passes, while the first waits for its handler.
  if (s.is_lease()) {
    s.end_leases();
    INBOX_UNTIL(s, s.find(id)->locked_until > host_now());
  }
  CAF_CHECK_EQUAL(s.seen.of(id).size(), 1u);
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.most_at_once(), 1u);
  CAF_CHECK_EQUAL(s.settlements(id), 1);
}
