#define CAF_SUITE conformance_clocks
#include "inbox/test/conformance.hpp"

using namespace inbox;
using namespace inbox::test;

// The service's own clock is an hour behind everybody else's.

CONFORMANCE("C-242", "by a clock of the service an hour behind nothing is due") {
  stand s{where};
  s.how_served.clock = [] { return host_now() - 1h; };
  s.add();
  auto& served = s.serve(s.queue({.poll_interval = 50ms}), ack());
  INBOX_UNTIL(s, s.figures(served).empty_claims >= 5);
  CAF_CHECK_EQUAL(s.seen.size(), 0u);
  CAF_CHECK_EQUAL(s.count(), 1);
  s.add({.due_in = -2h});
  INBOX_UNTIL(s, s.count() == 1);
  CAF_CHECK_EQUAL(s.seen.size(), 1u);
}

CONFORMANCE("C-242", "on the database's clock a service's own decides nothing") {
  stand s{where, {.processed_at = true}};
  s.clock = clock_kind::database;
  s.how_served.clock = [] { return host_now() - 1h; };
  const auto begun = host_now();
  const auto id = s.add();
  s.serve(s.queue({.poll_interval = 50ms}), once(retry_after(300ms)));
  INBOX_UNTIL(s, s.find(id)->processed_at.has_value());
  CAF_CHECK_EQUAL(s.seen.size(), 2u);
  CAF_CHECK(s.seen.all()[1].at - s.seen.all()[0].at > 250ms);
  CAF_CHECK(*s.find(id)->processed_at > begun);
}
