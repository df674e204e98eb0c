#define CAF_SUITE conformance_faults
#include "inbox/test/conformance.hpp"

#include <algorithm>
#include <future>
#include <random>

#include "inbox/test/proxy.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// A proxy before the stand's server; its services go through it.
class network {
public:
  explicit network(stand& s) : proxy_{s.server_port()} {
    s.how_connected.connect_timeout = 300ms;
    s.other_url = s.over_tcp(proxy_.port());
  }
  void cut() {
    proxy_.stall_connections(true);
    proxy_.arm(fault::cut_before);
  }
  void mend() {
    proxy_.heal();
    proxy_.stall_connections(false);
  }

private:
  proxy proxy_;
};

/// The next three deletes, of each session on MariaDB, fail as the victims of a
/// deadlock. The count does not roll back with them.
void deadlock_thrice(stand& s) {
  if (s.is_mariadb()) {
    s.db().run("CREATE TRIGGER trouble BEFORE DELETE ON jobs FOR EACH ROW "
               "BEGIN SET @failures = COALESCE(@failures, 0) + 1; IF @failures "
               "<= 3 THEN SIGNAL SQLSTATE '40001' SET MYSQL_ERRNO = 1213, "
               "MESSAGE_TEXT = 'deadlock'; END IF; END");
    return;
  }
  s.db().run("CREATE SEQUENCE failures; CREATE FUNCTION trouble() RETURNS "
             "trigger LANGUAGE plpgsql AS $$ BEGIN IF nextval('"
             + s.name("failures")
             + "') <= 3 THEN RAISE EXCEPTION 'deadlock' USING ERRCODE = "
               "'40P01'; END IF; RETURN OLD; END $$; CREATE TRIGGER trouble "
               "BEFORE DELETE ON jobs FOR EACH ROW EXECUTE FUNCTION trouble()");
}

} // namespace

CONFORMANCE("B11", "a serializable default loses no settlement") {
  stand s{where};
  s.session_options = {"default_transaction_isolation=serializable"};
  s.add_many(500);
  for (int i = 0; i < 2; ++i)
    s.serve(s.queue({.workers = 4, .poll_interval = 50ms, .lease = 10s}),
            ack());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.settlements(), 500);
  CAF_CHECK_EQUAL(s.seen.size(), 500u);
  CAF_CHECK_EQUAL(s.logged("", log_level::error), 0u);
}

CONFORMANCE("B33", "a settlement that fails at first is written in the end") {
  stand s{where};
  s.add_many(4);
  deadlock_thrice(s);
  s.serve(s.queue({.workers = 4, .poll_interval = 50ms, .lease = 1s}), ack());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.settlements(), 4);
}

CONFORMANCE("B50", "producers and claims meet in no deadlock") {
  constexpr int producers = 16, pairs = 20, held = 4;
  door gate;
  stand s{where, {.priority = true}};
  s.sessions = 9;
  // In work all the while, in the midst of what the producers add.
  for (int i = 0; i < held; ++i)
    s.add({.payload = "held", .priority = 500});
  const auto& served = s.serve(
    s.queue({.workers = 8, .poll_interval = 5ms, .lease = 30s}),
    [&](const call& c, context& ctx) {
      if (c.payload == "held")
        gate.wait(ctx);
      else if (c.attempt == 1)
        return retry_after(0s); // moves it in the claims' index
      return ack();
    });
  INBOX_UNTIL(s, s.seen.size() == held);
  const auto produce = [&](unsigned seed) {
    std::minstd_rand order{seed + 1};
    const auto client = s.client();
    const auto insert = [&] {
      return "INSERT INTO jobs (name, payload, priority) VALUES ('emails', "
             + client->octets("x") + ", " + std::to_string(order() % 1000)
             + ");\n";
    };
    client->run(s.is_postgres()
                  ? "SET default_transaction_isolation = 'repeatable read'"
                  : "SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ;\n"
                    "SET innodb_lock_wait_timeout = 5");
    for (int i = 0; i < pairs; ++i)
      client->run("BEGIN;\n" + insert() + insert() + "COMMIT");
  };
  std::vector<std::future<void>> all;
  for (unsigned i = 0; i < producers; ++i)
    all.push_back(std::async(std::launch::async, produce, i));
  for (auto& one : all)
    one.get();
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), std::size_t{held + producers * pairs * 2 * 2});
  CAF_CHECK_EQUAL(s.figures(served).failed_claims, 0u);
  CAF_CHECK_EQUAL(s.logged("", log_level::warning), 0u);
}

CONFORMANCE("B52", "a locked SQLite file delays everything and loses nothing") {
  door gate;
  stand s{where};
  s.how_connected.busy_timeout = 300ms;
  const auto id = s.add();
  auto& served = s.serve(
    s.queue({.workers = 2, .poll_interval = 50ms, .lease = 8s}),
    [&](const call& c, context& ctx) {
      if (c.id == id)
        gate.wait(ctx);
      return ack();
    });
  INBOX_UNTIL(s, s.seen.size() == 1);
  const auto first = s.find(id)->locked_until;
  auto other = s.client();
  other->run("BEGIN IMMEDIATE");
  const auto locked = host_now();
  const auto why = refusal(served.enqueue("emails", new_row{}));
  check_refused(why, errc::busy);
  CAF_CHECK(why.is_retryable());
  INBOX_UNTIL(s, host_now() > locked + 4500ms); // past the first extension
  other->run("COMMIT");
  if (s.is_lease())
    INBOX_UNTIL(s, s.find(id)->locked_until > first);
  unbox(served.enqueue("emails", new_row{}));
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 2u);
  CAF_CHECK_EQUAL(s.settlements(), 2);
}

CONFORMANCE("B65", "sessions that the server ends are replaced") {
  stand s{where};
  s.add_many(300);
  auto& served = s.serve(
    s.queue({.workers = 4, .poll_interval = 50ms, .lease = 2s}), ack());
  for (int i = 0; i < 5; ++i) {
    const auto before = s.seen.size();
    s.cut_sessions();
    INBOX_UNTIL(s, s.seen.size() > before + 5 || s.count() == 0);
  }
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.settlements(), 300);
  CAF_CHECK(served.snapshot().sessions_lost > 0);
}

CONFORMANCE("B65", "a server that is gone for a while is found again") {
  stand s{where};
  network between{s};
  auto& served = s.serve(
    s.queue({.workers = 2, .poll_interval = 50ms, .lease = 2s}), ack());
  s.add();
  INBOX_UNTIL(s, s.count() == 0);
  between.cut();
  const auto gone = host_now();
  INBOX_UNTIL(s, served.snapshot().sessions_lost > 0);
  s.add_many(20);
  INBOX_UNTIL(s, host_now() > gone + 3s);
  const auto lines = s.logged("", log_level::warning);
  CAF_MESSAGE("lines logged in three seconds: " << lines);
  CAF_CHECK(lines >= 1 && lines <= 12);
  between.mend();
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.settlements(), 21);
  s.stop(served);
}

CONFORMANCE("B67", "rows that settle while the server is away are not lost") {
  door gate;
  stand s{where};
  s.sessions = 10;
  network between{s};
  s.add_many(8);
  auto& served = s.serve(
    s.queue({.workers = 8, .poll_interval = 50ms, .lease = 2s}),
    after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 8);
  between.cut();
  gate.open();
  INBOX_UNTIL(s, s.seen.ended() >= 8 && served.snapshot().sessions_lost > 0);
  const auto gone = host_now();
  INBOX_UNTIL(s, host_now() > gone + 2s);
  CAF_CHECK_EQUAL(s.settlements(), 0);
  between.mend();
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.settlements(), 8);
  s.add();
  INBOX_UNTIL(s, s.count() == 0);
  s.stop(served);
}

CONFORMANCE("B68", "a transaction that the server ends gives its row back") {
  stand s{where};
  const auto id = s.add();
  const auto other = s.add();
  // The backend that has held a row of ours for a while; claims come and go.
  const auto holding = [&](raw_database& by) {
    std::vector<raw_row> found;
    while (found.empty())
      found = by.ask("SELECT pid FROM pg_stat_activity WHERE "
                     "application_name = '"
                     + s.place_name()
                     + "' AND state LIKE 'idle in transaction%' AND "
                       "xact_start < clock_timestamp() - interval '1 second'");
    return found.at(0).at(0).value();
  };
  auto& served = s.serve(
    s.queue({.workers = 2, .poll_interval = 50ms}),
    [&](const call& c, context&) {
      if (c.id == id && s.seen.of(id).size() == 1) {
        const auto client = s.client();
        const auto mine = holding(*client);
        client->run("SELECT pg_terminate_backend(" + mine + ")");
        while (client->count("SELECT count(*) FROM pg_stat_activity WHERE "
                             "pid = "
                             + mine)
               > 0) {
        }
      }
      return ack();
    });
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.of(id).size(), 2u);
  CAF_CHECK_EQUAL(s.seen.of(other).size(), 1u);
  CAF_CHECK_EQUAL(s.settlements(id), 1);
  CAF_CHECK(served.snapshot().sessions_lost >= 1);
}
