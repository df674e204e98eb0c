#define CAF_SUITE conformance_tables
#include "inbox/test/conformance.hpp"

using namespace inbox;
using namespace inbox::test;

// What a table cannot keep is found before the first claim.

namespace {

/// The stand's queue over another id, or with one more column.
subscription describing(const stand& s, const table_column& c) {
  auto q = s.queue();
  const auto& t = q.description;
  table_spec spec;
  spec.schema = t.name().schema();
  spec.name = t.name().name();
  for (const auto& known : t.columns())
    if (known.name != c.name)
      spec.columns.push_back(known);
  spec.columns.push_back(c);
  if (s.is_advisory())
    spec.lock_key = s.key_of("{id}");
  q.description = unbox(table::make(std::move(spec)));
  return q;
}

/// A queue without groups, whose rows die at their first failure.
subscription mortal(stand& s) {
  auto q = s.queue(
    {.poll_interval = 50ms, .max_attempts = 1, .dead_letter = s.name("dead")});
  s.create(q);
  return q;
}

} // namespace

CONFORMANCE("D3", "a column that no row would read is refused, with both types") {
  stand s{where};
  s.db().run("ALTER TABLE jobs ADD COLUMN tenant varchar(40) DEFAULT 'acme'");
  s.add();
  check_refused(
    s.refusal_of(describing(
      s, {"tenant", column_role::data, false, column_type::integer})),
    errc::schema,
    {"emails", "jobs", "\"tenant\"", "var", "integer", "std::string"});
  CAF_CHECK_EQUAL(s.count(), 1);
  s.serve(
    describing(s, {"tenant", column_role::data, false, column_type::text}),
    ack());
  INBOX_UNTIL(s, s.count() == 0);
}

CONFORMANCE("D3", "on SQLite a column counts by what it stores") {
  stand s{where};
  s.db().run("ALTER TABLE jobs ADD COLUMN tenant integer");
  const table_column tenant{"tenant", column_role::data, false,
                            column_type::integer};
  for (int i = 0; i < 5; ++i)
    s.add();
  s.db().run("UPDATE jobs SET tenant = 'acme'");
  check_refused(s.refusal_of(describing(s, tenant)), errc::schema,
                {"\"tenant\"", "integer", "text"});
  CAF_CHECK_EQUAL(s.count(), 5);
  s.db().run("UPDATE jobs SET tenant = 7");
  s.serve(describing(s, tenant), ack());
  INBOX_UNTIL(s, s.count() == 0);
}

CONFORMANCE("D3", "an id of another type is refused before a row is touched") {
  stand s{where};
  // Text keys, and on Postgres the type made for them.
  const std::string type = s.is_postgres() ? "uuid" : "varchar(36)";
  s.db().run("DROP TABLE jobs");
  s.db().run(
    "CREATE TABLE jobs (id " + type
    + " PRIMARY KEY, name varchar(40), retry_after " + s.types().instant
    + ", attempt int NOT NULL DEFAULT 1, "
    + (s.is_lease() ? "locked_until " + s.types().instant + " NULL, " : "")
    + "payload " + s.types().octets + ")");
  s.db().run("INSERT INTO jobs (id, name) VALUES "
             "('8d0a2c52-4a3b-4f0e-9a53-3a3a52c0a001', 'emails')");
  check_refused(s.refusal_of(s.queue()), errc::schema, {"\"id\""});
  CAF_CHECK_EQUAL(s.count(), 1);
}

CONFORMANCE("X-9", "a dead letter takes along what both tables have") {
  stand s{where, {.group = false}};
  const auto q = mortal(s);
  s.db().run("ALTER TABLE jobs ADD COLUMN customer varchar(40)");
  s.db().run("ALTER TABLE jobs ADD COLUMN secret varchar(40)");
  s.db().run("ALTER TABLE dead ADD COLUMN customer varchar(40)");
  s.add();
  s.db().run("UPDATE jobs SET customer = 'ada'");
  s.serve(q, retry());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(
    s.db().count("SELECT count(*) FROM dead WHERE customer = 'ada'"), 1);
  CAF_CHECK_EQUAL(s.logged("has no column \"secret\"", log_level::warning), 1u);
}

CONFORMANCE("X-9", "a column that no dead letter fills is refused at start") {
  stand s{where, {.group = false}};
  const auto q = mortal(s);
  s.db().run("DROP TABLE dead");
  s.db().run("CREATE TABLE dead (id bigint, retry_after varchar(40), attempt "
             "int, payload "
             + s.types().octets + ", reason varchar(40) NOT NULL)");
  const auto why = s.refusal_of(q);
  CAF_MESSAGE(why.to_string());
  CAF_CHECK(says(why, "\"reason\"") && says(why, "dead"));
}

CONFORMANCE("F11", "a dead letter of the same id stands in no other's way") {
  stand s{where, {.group = false}};
  const auto q = mortal(s);
  s.serve(q, retry());
  for (int round = 1; round <= 3; ++round) {
    for (const std::int64_t id : {7, 8, 9})
      s.add({.payload = std::to_string(round), .id = id});
    INBOX_UNTIL(s, s.count() == 0);
    CAF_CHECK_EQUAL(s.db().count("SELECT count(*) FROM dead WHERE payload = "
                                 + s.db().octets(std::to_string(round))),
                    3);
  }
  // The first of them keep theirs.
  CAF_CHECK_EQUAL(
    s.db().count("SELECT count(*) FROM dead WHERE id IN (7, 8, 9)"), 3);
  CAF_CHECK_EQUAL(s.seen.size(), 9u);
}

CONFORMANCE("F12", "a table that keeps the queue's rows is told of at start") {
  stand s{where};
  s.db().run("CREATE TABLE sent (job bigint, FOREIGN KEY (job) REFERENCES jobs "
             "(id))");
  s.stop(s.serve(s.queue(), ack()));
  CAF_CHECK_EQUAL(s.logged("ON DELETE CASCADE", log_level::warning), 1u);
  CAF_CHECK_EQUAL(s.logged("sent", log_level::warning), 1u);
}

CONFORMANCE("C-156", "a table whose attempts begin at 0 is told of at start") {
  for (const int first : {0, 1}) {
    stand s{where};
    s.add({.attempt = first, .due_in = 1h});
    s.stop(s.serve(s.queue(), ack()));
    CAF_CHECK_EQUAL(s.logged("attempts_from = 0", log_level::warning),
                    first == 0 ? 1U : 0U);
  }
}
