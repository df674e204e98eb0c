// Changes a setting of the whole server, so no other suite runs beside it.
#define CAF_SUITE conformance_idle_sessions
#include "inbox/test/conformance.hpp"

using namespace inbox;
using namespace inbox::test;

CONFORMANCE("B49", "a row in work outlives the server's limit of idle sessions") {
  door gate;
  stand s{where};
  if (s.is_mariadb())
    s.db().run("SET GLOBAL wait_timeout = 1");
  else if (s.db().count("SHOW server_version_num") >= 140000) // none before
    s.session_options = {"idle_session_timeout=1000"};
  s.add();
  auto& served = s.serve(s.queue({.workers = 2, .poll_interval = 1h}),
                         after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  s.db().run(s.is_mariadb() ? "DO SLEEP(2)" : "SELECT pg_sleep(2)");
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
  if (s.is_mariadb())
    s.db().run("SET GLOBAL wait_timeout = 28800");
  CAF_CHECK_EQUAL(s.seen.size(), 1u);
  CAF_CHECK_EQUAL(s.figures(served).failed_claims, 0u);
}
