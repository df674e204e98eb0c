#define CAF_SUITE conformance_listen
#include "inbox/test/conformance.hpp"

#include <pqxx/pqxx>

#include "inbox/admin/admin.hpp"
#include "inbox/handler.hpp"
#include "inbox/job_queue.hpp"
#include "inbox/postgres/enqueue.hpp"
#include "inbox/postgres/transaction.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// Hears what is announced of the stand's table.
std::unique_ptr<listener> ear_at(stand& s) {
  auto ear = unbox(s.make_pool().to)->listen();
  const std::string channels[] = {s.place_name() + ".jobs"};
  unbox(ear->open(channels));
  return ear;
}

void announce(stand& s, const std::string& group) {
  s.db().run("SELECT pg_notify('" + s.place_name() + ".jobs', '" + group
             + "')");
}

/// How many sessions listen for the stand.
std::int64_t listeners(stand& s) {
  return s.db().count(
    "SELECT count(*) FROM pg_stat_activity WHERE application_name = '"
    + s.place_name() + "' AND query LIKE 'LISTEN%'");
}

} // namespace

CONFORMANCE("C-268", "listen_notify is refused where nothing is announced") {
  stand s{where};
  s.listen_notify = true;
  check_refused(s.refusal_of(s.queue()), errc::declaration, {"polled"});
}

CONFORMANCE("C-633", "an announced group is looked for at once, no other") {
  stand s{where};
  s.listen();
  s.add();
  announce(s, "others");
  announce(s, "emails");
  INBOX_UNTIL(s, s.count() == 0);
  s.add();
  announce(s, ""); // all of the table
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 2u);
}

CONFORMANCE("B40", "the trigger wakes the queue of rows inserted by anybody") {
  stand s{where};
  s.listen();
  const auto over = s.make_pool();
  s.db().run(
    unbox(over.to)->speaks().announcing_trigger(s.queue().description));
  s.add();
  INBOX_UNTIL(s, s.count() == 0);
}

CONFORMANCE("C-634", "rows that are enqueued are announced once") {
  stand s{where};
  auto& served = s.listen();
  const auto ear = ear_at(s);
  const std::vector<new_row> rows(5000);
  CAF_CHECK_EQUAL(unbox(served.enqueue_many("emails", rows)).size(), 5000u);
  const auto come = unbox(ear->wait(10s));
  CAF_REQUIRE_EQUAL(come.size(), 1u);
  CAF_CHECK(come[0].payload == "emails");
  CAF_CHECK(unbox(ear->wait(100ms)).empty());
  INBOX_UNTIL(s, s.count() == 0);
}

CONFORMANCE("C-634", "announcements may be kept apart, and none is lost") {
  stand s{where};
  const auto ear = ear_at(s);
  for (const duration apart : {duration{1h}, duration{300ms}}) {
    s.how_served.announce_interval = apart;
    auto& served = s.listen();
    for (int i = 0; i < 2; ++i)
      unbox(served.enqueue("emails", new_row{}));
    CAF_CHECK_EQUAL(unbox(ear->wait(10s)).size(), 1u);
    CAF_CHECK_EQUAL(unbox(ear->wait(apart == 1h ? 100ms : 10s)).size(),
                    apart == 1h ? 0u : 1u);
    INBOX_UNTIL(s, s.count() == 0); // woken at once itself
    s.stop(served);
  }
}

CONFORMANCE("C-262", "a queue looks once for a row it is told of twice") {
  // With due times, a timer would add claims below the low-water mark.
  stand s{where, {.retry_after = false}};
  auto& served = s.listen(4);
  for (int i = 0; i < 20; ++i) {
    unbox(served.enqueue("emails", new_row{}));
    INBOX_UNTIL(s, s.count() == 0);
  }
  s.add();
  announce(s, "emails"); // heard after all of its own
  INBOX_UNTIL(s, s.count() == 0);
  const auto looks = s.figures(served).claims;
  CAF_MESSAGE("looks: " << looks);
  // One at the start, one when the listener connects, and one for each job.
  CAF_CHECK_LESS_OR_EQUAL(looks, 2u + 21u);
}

CONFORMANCE("C-263", "a queue that is set to poll often polls") {
  stand s{where};
  s.serve(s.queue({.poll_interval = 5ms}), ack());
  s.add();
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 1u);
}

CONFORMANCE("C-263", "with listen_notify, idle queues leave their polls to a probe") {
  stand s{where};
  s.listen_notify = true;
  auto& served = s.serve(s.queue({.poll_interval = 5ms}), ack());
  const auto looks = [&] {
    return s.db().ask(
      "SELECT query_start FROM pg_stat_activity WHERE application_name = '"
      + s.place_name() + "' AND query LIKE '%AS inbox_due' ORDER BY 1");
  };
  INBOX_UNTIL(s, !looks().empty());
  s.trickle({.due_in = 100ms}); // by hand
  INBOX_UNTIL(s, s.figures(served).in_work == 0);
  const auto claims_little_in_50_looks = [&] {
    const auto most = s.figures(served).claims + 10; // the row's own wakes
    const auto are_few = [&] { return s.figures(served).claims < most; };
    for (int i = 0; i < 50 && are_few(); ++i) {
      const auto last = looks();
      INBOX_UNTIL(s, looks() != last || !are_few());
    }
    return are_few();
  };
  // After a look that a busy machine made slow, the queue polls for up to a
  // minute. Ten of its polls take 50 ms.
  int tries = 0;
  while (!claims_little_in_50_looks() && ++tries < 1500) {
  }
  CAF_CHECK(tries < 1500);
}

CONFORMANCE("B37", "a lost listener comes back and has every queue look") {
  stand s{where};
  auto& served = s.listen();
  s.add(); // announced by nobody: found when it listens again
  s.db().run("SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity "
             "WHERE query LIKE 'LISTEN%' AND application_name = '"
             + s.place_name() + "'");
  INBOX_UNTIL(s, s.count() == 0);
  INBOX_UNTIL(s, s.logged("not listening", log_level::warning) == 1);
  INBOX_UNTIL(s, served.snapshot().listener_connected);
  s.add();
  announce(s, "emails");
  INBOX_UNTIL(s, s.count() == 0);
}

CONFORMANCE("C-634", "rows are announced by their own groups") {
  stand s{where};
  auto& served = s.listen();
  const auto ear = ear_at(s);
  const new_row rows[] = {{.group = "a"}, {.group = "b"}, {.group = "a"}};
  unbox(served.enqueue_many("emails", rows));
  std::vector<std::string> groups;
  while (groups.size() < 2)
    for (const auto& n : unbox(ear->wait(10s)))
      groups.push_back(n.payload);
  CAF_CHECK_EQUAL(groups, (std::vector<std::string>{"a", "b"}));
  CAF_CHECK(unbox(ear->wait(100ms)).empty());
}

CONFORMANCE("C-634", "rows of a producer's own transaction come with it") {
  stand s{where};
  s.listen();
  const auto queue = s.queue();
  pqxx::connection shop{s.address()};
  pqxx::work sale{shop};
  unbox(postgres::enqueue(sale, queue, {}, {.announce = true}));
  const std::vector<new_row> rows(3);
  unbox(postgres::enqueue_many(sale, queue, rows, {.announce = true}));
  sale.commit();
  INBOX_UNTIL(s, s.settlements() == 4);
}

CONFORMANCE("C-265", "rows that cannot be announced are enqueued all the same") {
  stand s{where};
  auto& served = s.listen();
  const new_row row{.group = std::string(9000, 'g')};
  unbox(served.enqueue("emails", row)); // of any, then (B41)
  CAF_CHECK_EQUAL(s.logged("could not send a notification"), 0u);
  // A function of the search path's first schema hides the server's own.
  s.session_options = {"search_path=" + s.place_name() + ",pg_catalog"};
  s.db().run("CREATE FUNCTION pg_notify(text, text) RETURNS void LANGUAGE "
             "plpgsql AS $$ BEGIN RAISE EXCEPTION 'queue is full'; END $$");
  auto& other = s.make_service();
  other.serve(s.queue({.poll_interval = 1h}, "others"),
              s.seen.answering(ack()));
  unbox(other.start());
  unbox(other.enqueue("others", new_row{}));
  CAF_CHECK_EQUAL(s.logged("could not send a notification", log_level::warning),
                  1u);
  INBOX_UNTIL(s, s.settlements() == 1);
}

CONFORMANCE("C-265", "jobs that handlers add are notified after their commit") {
  stand s{where};
  s.listen_notify = true;
  unbox(admin{s.make_pool()}.migrate(s.name("inbox_jobs")));
  s.session_options = {"search_path=" + s.place_name() + ",pg_catalog"};
  s.db().run("CREATE FUNCTION pg_notify(text, text) RETURNS void LANGUAGE "
             "plpgsql AS $$ BEGIN RAISE EXCEPTION 'queue is full'; END $$");
  const job_queue<std::string> labels{"labels", s.name("inbox_jobs")};
  auto& served = s.make_service();
  served.serve(s.queue(), s.seen.answering(ack().then(labels, "x")));
  served.serve(s.queue({}, "letters"),
               adapt([parcels = s.queue({}, "parcels")](
                       std::string_view, transaction<postgres_db>& work) {
                 const std::array<new_row, 1> parcel{};
                 return enqueue_many(work, parcels, parcel) ? ack() : retry();
               }));
  unbox(served.start());
  s.add();
  s.add({.group = "letters"});
  INBOX_UNTIL(s, s.settlements() == 2
                   && s.logged("could not send a notification") == 2);
  CAF_CHECK_EQUAL(s.count("inbox_jobs"), 1);
  s.db().run("CREATE OR REPLACE FUNCTION pg_notify(text, text) RETURNS void "
             "LANGUAGE sql AS 'SELECT pg_catalog.pg_notify($1, $2)'");
  const auto ear = ear_at(s);
  s.add({.group = "letters"});
  INBOX_UNTIL(s, s.settlements() == 3);
  s.stop(served);
  // A stop that overtakes the notification wakes all queues of the table.
  const auto woken = unbox(ear->wait(10s)).at(0).payload;
  CAF_CHECK(woken == "parcels" || woken.empty());
}

CONFORMANCE("C-267", "nobody listens after the stop") {
  stand s{where};
  auto& served = s.listen();
  CAF_CHECK_EQUAL(listeners(s), 1);
  s.stop(served);
  INBOX_UNTIL(s, listeners(s) == 0);
}
