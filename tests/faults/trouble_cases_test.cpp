// Single locked and rejected jobs: deadlocks, repairs, and the tables and forms
// that troubled_jobs_test.cpp leaves out.
#define CAF_SUITE trouble_cases
#include "trouble.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// Serves "q" with jobs that end together when the door opens.
void serve_until(standard_stand& place, door& gate, int jobs,
                 const calls::answer& result) {
  place.serve(place.standard({.workers = static_cast<std::uint32_t>(jobs)}),
              [&gate, result](const call& job, context& about) {
                gate.wait(about);
                return result(job, about);
              });
  INBOX_UNTIL(place, std::cmp_equal(place.seen.size(), jobs));
}

} // namespace

CAF_TEST(a transaction that locks jobs and keys in any order has no deadlock) {
  for (const auto where : {cell::postgres_lease, cell::mariadb_lease}) {
    if (!has_server(where))
      continue;
    door gate;
    standard_stand place{where};
    const job_queue<std::string> next{"next", place.name("inbox_jobs")};
    place.add_backlog("", 6);
    serve_until(place, gate, 6, [next](const call& job, context&) {
      return job.id % 2 == 0
               ? ack()
               : ack().then(next, "x",
                            {.unique_key = "after " + std::to_string(job.id)});
    });
    const auto application = place.client();
    application->run("BEGIN");
    application->run("SELECT id FROM inbox_jobs WHERE id = 6 FOR UPDATE");
    application->run("INSERT INTO inbox_jobs (queue, payload, unique_key) "
                     "VALUES ('next', 'x', 'after 5')");
    gate.open();
    for (const auto* id : {"1", "2", "3", "4", "5"}) {
      std::this_thread::sleep_for(10ms);
      application->run(std::string{"SELECT id FROM inbox_jobs WHERE id = "} + id
                       + " FOR UPDATE");
    }
    application->run("COMMIT");
    INBOX_UNTIL(place, place.jobs_where("status = 'done'") == 6);
    CAF_CHECK_EQUAL(place.jobs_where("queue = 'next'"), 3);
    CAF_CHECK_EQUAL(place.seen.size(), 6U);
  }
}

CAF_TEST(a locked row stops no claim in a table so small that it is scanned) {
  if (!has_server(cell::mariadb_lease))
    return;
  standard_stand place{cell::mariadb_lease};
  place.add_backlog("", 10);
  const auto queue = place.standard({.workers = 10});
  troublemaker application{place, trouble::row_lock, "inbox_jobs"};
  application.begin("id = 5");
  const auto& server = place.serve(queue, ack_with("1"));
  INBOX_UNTIL(place, place.jobs_where("status = 'done'") == 9);
  CAF_CHECK_EQUAL(place.figures(server).failed_claims, 0U);
}

CAF_TEST(a corrected row takes the outcome that it has rejected) {
  door gate;
  standard_stand place{cell::sqlite_lease};
  place.enqueue("x", {.unique_key = "k"});
  place.db().run("CREATE TRIGGER no BEFORE UPDATE ON inbox_jobs WHEN "
                 "NEW.status = 'done' AND NEW.priority = 0 BEGIN SELECT "
                 "RAISE(ABORT, 'no'); END");
  serve_until(place, gate, 1, [](const call&, context&) { return ack(); });
  gate.open();
  INBOX_UNTIL(place, place.logged("rejects the job's outcome") > 0);
  place.db().run("UPDATE inbox_jobs SET priority = 1, unique_key = NULL");
  INBOX_UNTIL(place, place.jobs_where("status = 'done' AND attempts = 1") == 1);
}

CAF_TEST(a column that a lease extension changes outdates no outcome) {
  stand place{cell::sqlite_lease};
  auto& db = place.db();
  db.run("CREATE TABLE stamped (id INTEGER PRIMARY KEY, note TEXT, writes "
         "INTEGER DEFAULT 0, locked_until TEXT)");
  db.run("CREATE TRIGGER stamp AFTER UPDATE OF locked_until ON stamped BEGIN "
         "UPDATE stamped SET writes = writes + 1 WHERE id = NEW.id; END");
  db.run("CREATE TRIGGER no BEFORE DELETE ON stamped WHEN OLD.note = 'odd' "
         "BEGIN SELECT RAISE(ABORT, 'no'); END");
  db.run("INSERT INTO stamped (note) VALUES ('odd')");
  table_spec spec;
  spec.name = "stamped";
  spec.columns = {{.name = "id", .role = column_role::id},
                  {.name = "note", .role = column_role::data},
                  {.name = "writes", .role = column_role::data},
                  {.name = "locked_until", .role = column_role::locked_until}};
  place.serve({.name = "stamped",
               .description = unbox(table::make(std::move(spec))),
               .settings = {.poll_interval = 50ms, .lease = trouble_lease}},
              ack());
  const auto rejections = [&place] {
    return place.logged("rejects the job's outcome");
  };
  // The claim and one extension; then the outcome is tried again.
  INBOX_UNTIL(place, db.count("SELECT writes FROM stamped") >= 2);
  const auto before = std::max<std::size_t>(rejections(), 1);
  INBOX_UNTIL(place, rejections() > before);
  CAF_CHECK_EQUAL(place.seen.size(), 1U);
  CAF_MESSAGE("a real change still does");
  db.run("UPDATE stamped SET note = 'fine'");
  INBOX_UNTIL(place, place.count("stamped") == 0);
  CAF_CHECK_EQUAL(place.seen.size(), 2U);
}

CAF_TEST(a job whose follow-up is rejected can be cancelled) {
  door gate;
  standard_stand place{cell::sqlite_lease};
  const job_queue<std::string> next{"next", place.name("inbox_jobs")};
  const auto id = place.enqueue("x");
  place.db().run("CREATE TRIGGER no BEFORE INSERT ON inbox_jobs BEGIN SELECT "
                 "RAISE(ABORT, 'no'); END");
  serve_until(place, gate, 1,
              [next](const call&, context&) { return ack().then(next, "x"); });
  gate.open();
  INBOX_UNTIL(place, place.logged("rejects the job's outcome") > 0);
  unbox(place.api.cancel(place.standard(), {id}));
  INBOX_UNTIL(place, place.jobs_where("status = 'discarded'") == 1);
  CAF_CHECK_EQUAL(place.seen.size(), 1U);
}

CAF_TEST(a rejected child holds back the cancel of no other child) {
  for (const auto where : lease_cells) {
    if (!has_server(where))
      continue;
    standard_stand place{where};
    const auto queue = place.standard();
    const std::array children{child_jobs{
      .queue = queue,
      .jobs = {{.payload = "a"}, {.payload = "odd"}, {.payload = "b"}}}};
    const auto parent = unbox(place.api.enqueue_after(queue, {}, children));
    troublemaker application{place, trouble::rejection, "inbox_jobs"};
    const auto odd = application.begin("payload = 'odd'").front();
    const auto why = refusal(place.api.cancel(queue, {parent}));
    CAF_CHECK(why.message().starts_with("the child " + odd + " is not"));
    CAF_CHECK_EQUAL(place.jobs_where("status = 'discarded'"), 3);
  }
}

CAF_TEST(a rejected job holds back the retry of no other job) {
  for (const auto where : lease_cells) {
    if (!has_server(where))
      continue;
    standard_stand place{where};
    const auto queue = place.standard();
    const std::vector<value> ids{place.enqueue("odd", {.delay = 1h}),
                                 place.enqueue("x", {.delay = 1h})};
    troublemaker application{place, trouble::rejection, "inbox_jobs"};
    application.begin("payload = 'odd'");
    const auto done = unbox(place.api.retry_now(queue, ids));
    CAF_CHECK(done.rows == 1 && done.kept == 1 && done.why);
  }
}

CAF_TEST(doctor says when it cannot look for troubled jobs) {
  standard_stand place{cell::sqlite_lease};
  const auto queue = place.standard();
  const auto unknown = [&] {
    return std::ranges::count(unbox(place.api.doctor(queue)), "troubled jobs",
                              &finding::check);
  };
  CAF_CHECK_EQUAL(unknown(), 0);
  place.db().run("ALTER TABLE inbox_processes DROP COLUMN status");
  CAF_CHECK_EQUAL(unknown(), 1);
}

CAF_TEST(a rejected claim stops no other job where connections hold the jobs) {
  for (const auto where : {cell::postgres_advisory, cell::mariadb_advisory,
                           cell::sqlite_advisory}) {
    if (!has_server(where))
      continue;
    stand place{where};
    troublemaker application{place, trouble::rejection, "jobs"};
    place.add({.payload = "odd", .id = 1});
    place.add({.payload = "fine", .id = 2});
    application.begin("id = 1");
    place.serve(place.queue({.poll_interval = 50ms}), ack());
    INBOX_UNTIL(place, place.count() == 1);
    CAF_CHECK_EQUAL(place.logged("id=1 write=claim"), 1U);
    application.end_after(0s);
    INBOX_UNTIL(place, place.count() == 0);
  }
}

CAF_TEST(claims pass over rejected jobs in tables with other kinds of id) {
  for (const auto where : lease_cells)
    for (const bool is_binary : {false, true}) {
      if (!has_server(where))
        continue;
      stand place{where};
      const auto type = !is_binary           ? "VARCHAR(20)"
                        : place.is_mariadb() ? "VARBINARY(16)"
                                             : place.types().octets;
      place.db().run(
        "CREATE TABLE keyed (id " + type + " PRIMARY KEY, payload "
        + place.types().octets + ", locked_until " + place.types().instant
        + " NULL, CHECK (locked_until IS NULL OR length(id) > 2))");
      for (const auto* id : {"ab", "abc"})
        place.db().run(
          "INSERT INTO keyed (id, payload) VALUES ("
          + (is_binary ? place.db().octets(id) : "'" + std::string{id} + "'")
          + ", " + place.db().octets("x") + ")");
      table_spec spec;
      spec.schema = place.schema();
      spec.name = "keyed";
      spec.columns = {
        {.name = "id", .role = column_role::id},
        {.name = "payload", .role = column_role::payload},
        {.name = "locked_until", .role = column_role::locked_until}};
      const auto described = unbox(table::make(std::move(spec)));
      place.serve({.name = "keyed", .description = described, .settings = {}},
                  ack());
      INBOX_UNTIL(place, place.count("keyed") == 1);
    }
}
