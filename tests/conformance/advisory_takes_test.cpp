// What lies between a key's lock and its row's handler, and what gives the key
// back without one.
#define CAF_SUITE conformance_advisory_takes
#include "key_locks.hpp"

using namespace inbox;
using namespace inbox::test;

CONFORMANCE("C-171", "a row that ends before it is taken is passed over") {
  stand s{where, {.processed_at = true}};
  const auto ended = s.add();
  const auto next = s.add();
  const auto other = s.client();
  other->run("BEGIN");
  other->run("UPDATE jobs SET processed_at = " + other->instant(host_now())
             + " WHERE id = " + std::to_string(ended));
  auto& served = s.serve(s.queue({.poll_interval = 50ms}), ack());
  // Its key is locked, and the take waits for the other client.
  INBOX_UNTIL(s, holders(s, std::to_string(ended)) == 1);
  other->run("COMMIT");
  INBOX_UNTIL(s, s.find(next)->processed_at.has_value());
  CAF_CHECK_EQUAL(s.seen.of(ended).size(), 0u);
  CAF_CHECK_EQUAL(s.seen.of(next).size(), 1u);
  CAF_CHECK_EQUAL(s.find(ended)->attempt.value(), 1); // not counted
  INBOX_UNTIL(s, holders(s, std::to_string(ended)) == 0);
  CAF_CHECK_EQUAL(served.snapshot().sessions_lost, 0u);
}

CONFORMANCE("C-177", "a session whose unlock is not confirmed is closed") {
  stand s{where};
  s.custom = lock_of(s, "").events;
  s.custom.back().texts = {"SELECT :key = ''"};
  if (s.is_sqlite())
    s.db().run("CREATE TABLE custom_locks (name TEXT PRIMARY KEY)");
  s.add();
  auto& served = s.serve(s.queue({.poll_interval = 50ms}), ack());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 1u);
  INBOX_UNTIL(s, served.snapshot().sessions_lost >= 1);
}

CONFORMANCE("C-178", "a delivery that is dropped gives its key back") {
  calls again;
  door never;
  stand s{where};
  const auto id = s.add();
  auto& served = s.serve(s.queue({.drain_timeout = 100ms}),
                         after(never, cut_short()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  CAF_CHECK(served.stop().has_value());
  if (!s.is_sqlite())
    CAF_CHECK_EQUAL(holders(s, std::to_string(id)), 0);
  s.serve(s.queue(), again.answering(ack()));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(again.of(id).at(0).attempt, 1u); // a stop is no failure
}

/// A session that locks another key of the same hash looks like this one's.
CONFORMANCE("C-182", "another key of the same hash delays a row and no more") {
  stand s{where};
  const auto hash = "(hashtextextended('" + s.key_of(std::to_string(s.add()))
                    + "', 0))";
  const auto other = s.client();
  other->run("SELECT pg_advisory_lock" + hash);
  auto& served = s.serve(s.queue({.poll_interval = 50ms}), ack());
  INBOX_UNTIL(s, s.figures(served).empty_claims >= 5);
  CAF_CHECK_EQUAL(s.seen.size(), 0u);
  other->run("SELECT pg_advisory_unlock" + hash);
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 1u);
  CAF_CHECK_EQUAL(s.settlements(), 1);
}

CONFORMANCE("C-185", "a custom fetch reads the rows that were taken, one by one") {
  stand s{where};
  s.custom = {{event::fetch,
               {},
               {"SELECT id, name, payload, attempt, retry_after FROM "
                + s.name() + " WHERE id = :id AND attempt = 2 AND payload <> "
                + s.db().octets("hidden")}}};
  const auto hidden = s.add({.payload = "hidden"});
  const auto shown = s.add();
  auto& served = s.serve(
    s.queue({.poll_interval = 50ms, .on_decode_failure = drop_it}), ack());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.of(shown).at(0).attempt, 1u);
  CAF_CHECK_EQUAL(s.seen.size(), 1u);
  CAF_CHECK_EQUAL(s.figures(served).undecodable, 1u);
  if (!s.is_sqlite())
    INBOX_UNTIL(s, holders(s, std::to_string(hidden)) == 0);
}
