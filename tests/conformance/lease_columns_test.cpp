#define CAF_SUITE conformance_lease_columns
#include "inbox/test/conformance.hpp"

using namespace inbox;
using namespace inbox::test;

CONFORMANCE("C-065", "a released row has no lease, if its column may be NULL") {
  stand s{where};
  const auto lease_as = [&](const std::string& how) {
    if (s.is_sqlite()) // a trigger keeps the columns it reads
      s.db().run("DROP TRIGGER gone_jobs");
    s.db().run("ALTER TABLE jobs DROP COLUMN locked_until");
    s.db().run("ALTER TABLE jobs ADD COLUMN locked_until " + s.types().instant
               + how);
  };
  const std::string passed = " NOT NULL DEFAULT '1970-01-01 00:00:00'";
  // SQLite adds no such column without a default, and has no use for it.
  lease_as(s.is_sqlite() ? passed : " NOT NULL");
  check_refused(s.refusal_of(s.queue()), errc::schema,
                {"locked_until", "jobs"});
  if (s.is_sqlite())
    return;
  for (const auto& how : {passed, std::string{" NULL"}}) {
    lease_as(how);
    const auto id = s.add();
    auto& served = s.serve(s.queue(), [](const call& c, context&) {
      return c.attempt < 3 ? retry() : ack();
    });
    INBOX_UNTIL(s, s.count() == 0);
    CAF_CHECK_EQUAL(s.seen.of(id).size(), 3u);
    CAF_CHECK_EQUAL(s.settlements(id), 1);
    s.stop(served);
  }
}

CONFORMANCE("C-161", "due times of every form SQLite reads count truly") {
  stand s{where};
  const auto put = [&](const char* due) {
    return s.db().count(
      std::string{"INSERT INTO jobs (name, payload, retry_after) VALUES "
                  "('emails', X'00', "}
      + due + ") RETURNING id");
  };
  put("datetime('now', '-2 seconds')");
  put("strftime('%Y-%m-%dT%H:%M:%fZ', 'now', '-2 seconds')");
  put("strftime('%Y-%m-%dT%H:%M:%S+00:00', 'now', '-3 seconds')");
  const auto soon = put("strftime('%Y-%m-%dT%H:%M:%fZ', 'now', '+2 seconds')");
  const auto due = host_now() + 2s - 10ms;
  const auto later = put("datetime('now', '+1 day')");
  s.serve(s.queue({.poll_interval = 50ms}), ack());
  INBOX_UNTIL(s, s.count() == 1);
  CAF_CHECK(s.find(later).has_value());
  CAF_CHECK_EQUAL(s.seen.of(soon).size(), 1u);
  CAF_CHECK(s.seen.of(soon).at(0).at >= due - 1s);
}

CONFORMANCE("C-161", "written times sort as text") {
  stand s{where};
  s.add();
  s.serve(s.queue({.poll_interval = 50ms}), retry_after(1h));
  INBOX_UNTIL(s, s.rows()[0].due > host_now());
  const auto text
    = s.db().ask("SELECT retry_after FROM jobs").at(0).at(0).value();
  CAF_CHECK_EQUAL(text, to_sql_text(parse_time(text).value()));
}

CONFORMANCE("C-162", "a row that takes no lease is not delivered") {
  stand s{where};
  const auto kept = s.add();
  s.keep_from_changing(kept);
  s.add_many(5);
  s.serve(s.queue({.workers = 4, .poll_interval = 50ms}), ack());
  INBOX_UNTIL(s, s.count() == 1);
  CAF_CHECK_EQUAL(s.seen.size(), 5u);
  CAF_CHECK(s.seen.of(kept).empty());
  CAF_CHECK(!s.find(kept)->locked_until);
}
