// Through PgBouncer: its database "session" keeps a server's session for each
// of ours, "transaction" lends two of them for a transaction each.
#define CAF_SUITE pooler
#include "inbox/test/conformance.hpp"

#include "inbox/delivery/handler_adapt.hpp"
#include "inbox/postgres/transaction.hpp"
#include "inbox/test/server.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

std::string through(const std::string& database) {
  auto url = server_url("INBOX_TEST_PGBOUNCER_URL").value();
  return url.replace(url.find("DATABASE"), 8, database);
}

struct through_pgbouncer {
  static bool is_skipped() { return !server_url("INBOX_TEST_PGBOUNCER_URL"); }
};

/// Services that have been told of the pool.
struct by_transaction : stand {
  explicit by_transaction(cell where) : stand{where} {
    other_url = through("transaction");
    prepared_statements = false;
  }
};

void drain(stand& s, int rows, subscription_settings how) {
  s.add_many(rows);
  auto& served = s.serve(s.queue(std::move(how)), ack());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), static_cast<std::size_t>(rows));
  CAF_CHECK_EQUAL(s.settlements(), rows);
  CAF_CHECK_EQUAL(s.figures(served).failed_claims, 0u);
  s.stop(served);
}

constexpr cell forms[] = {cell::postgres_lease, cell::postgres_row_lock,
                          cell::postgres_advisory};

} // namespace

CAF_TEST_FIXTURE_SCOPE(pooler_tests, through_pgbouncer)

CAF_TEST(B46 a pool by session serves every form and its announcements) {
  for (const auto form : forms) {
    stand s{form};
    s.other_url = through("session");
    s.listen_notify = true;
    drain(s, 60, {.workers = 4, .poll_interval = 50ms});
    auto& woken = s.serve(s.queue({.poll_interval = 1h}), ack());
    INBOX_UNTIL(s, s.figures(woken).empty_claims >= 1);
    unbox(woken.enqueue("emails", {.payload = "x"}));
    INBOX_UNTIL(s, s.count() == 0);
  }
}

CAF_TEST(B46 a pool by transaction is refused by name unless it is told of) {
  for (const auto form : forms) {
    stand s{form};
    s.other_url = through("transaction");
    check_refused(s.refusal_of(s.queue()), errc::connect,
                  {"pool_mode = transaction", "prepared_statements = false"});
  }
}

CAF_TEST(a pool by statement is refused by name) {
  for (const bool prepares : {true, false}) {
    stand s{cell::postgres_lease};
    s.other_url = through("statement");
    s.prepared_statements = prepares;
    check_refused(s.refusal_of(s.queue()), errc::connect,
                  {"statement pooling mode", "set its pool_mode"});
  }
}

CAF_TEST(B47 eight workers drain two sessions by transaction) {
  for (const auto form : {cell::postgres_lease, cell::postgres_row_lock}) {
    by_transaction s{form};
    s.sessions = 9;
    drain(s, 200, {.workers = 8, .prefetch = 40, .poll_interval = 50ms});
  }
}

CAF_TEST(B47 every outcome works by transaction) {
  for (const auto form : {cell::postgres_lease, cell::postgres_row_lock}) {
    by_transaction s{form};
    for (int i = 0; i < 6; ++i)
      s.add({.payload = std::to_string(i)});
    s.serve(s.queue({.workers = 2,
                     .poll_interval = 50ms,
                     .max_attempts = 3,
                     .dead_letter = "dead"}),
            [](const call& c, context&) {
              if (c.payload == "0")
                return retry(); // until the cap
              if (c.payload == "1")
                return drop();
              return c.attempt == 1 ? retry_after(10ms) : ack();
            });
    INBOX_UNTIL(s, s.count() == 1 && s.rows().at(0).group == "dead");
    CAF_CHECK_EQUAL(s.seen.size(), 3u + 1u + 4 * 2u);
  }
}

CAF_TEST(B47 what a handler prepares runs by transaction) {
  for (const auto form : {cell::postgres_lease, cell::postgres_row_lock}) {
    by_transaction s{form};
    s.db().run("CREATE TABLE notes (n int)");
    s.add_many(40);
    const auto add = "INSERT INTO " + s.name("notes") + " VALUES ";
    s.serve(s.queue({.workers = 4, .poll_interval = 50ms}),
            adapt([add](const std::string&, transaction<postgres_db>& in) {
              postgres::exec_prepared(in, add + "($1)", 1);
              postgres::exec_prepared(in, add + "($1 * 10)", 1);
            }));
    INBOX_UNTIL(s, s.count() == 0);
    CAF_CHECK_EQUAL(s.db().count("SELECT sum(n) FROM notes"), 40 * 11);
  }
}

CAF_TEST(B64 statements without names follow a change of types) {
  for (const auto form : {cell::postgres_lease, cell::postgres_row_lock}) {
    by_transaction s{form};
    s.db().run("ALTER TABLE jobs ALTER id TYPE int");
    s.add();
    s.serve(s.queue({.poll_interval = 50ms}), ack());
    INBOX_UNTIL(s, s.count() == 0);
    // The pooler's connections keep the audit trigger's plan for the old type.
    s.db().run(
      "DROP TRIGGER gone ON jobs; ALTER TABLE jobs ALTER id TYPE bigint");
    s.add({.id = 5'000'000'000});
    INBOX_UNTIL(s, s.count() == 0);
    CAF_CHECK_EQUAL(s.seen.size(), 2u);
  }
}

CAF_TEST(B46 locks of a session and LISTEN are refused by transaction) {
  by_transaction s{cell::postgres_advisory};
  check_refused(s.refusal_of(s.queue()), errc::unsupported_form,
                {"pooler", "emails"});
  s.listen_notify = true;
  check_refused(refusal(s.make_pool().to), errc::declaration,
                {"listen_notify"});
}

CAF_TEST(B47 a pool by transaction keeps no setting and no name of ours) {
  by_transaction s{cell::postgres_lease};
  drain(s, 20, {.workers = 4, .poll_interval = 50ms});
  s.how_served.control_interval = 20ms; // so that probes find the rows
  auto& probed = s.serve(s.queue({.poll_interval = 50ms}), ack());
  s.trickle({.due_in = 100ms});
  s.stop(probed);
  const auto beside = s.make_pool();
  const auto on = unbox(beside.to)->connect();
  unbox(on->open());
  const auto count = [&](const char* query) {
    return unbox(on->execute(query, {})).rows->at(0, 0).to_display();
  };
  CAF_CHECK_EQUAL(count("SELECT count(*) FROM pg_prepared_statements"), "0");
  CAF_CHECK_EQUAL(count("SHOW enable_bitmapscan"), "on");
  CAF_CHECK_EQUAL(count("SHOW lock_timeout"), "0");
}

CAF_TEST_FIXTURE_SCOPE_END()
