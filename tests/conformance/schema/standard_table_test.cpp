#define CAF_SUITE conformance_standard_table
#include "inbox/test/conformance.hpp"

#include <future>

#include <cppconn/connection.h>
#include <cppconn/driver.h>

#include "inbox/mysql/address.hpp"
#include "inbox/mysql/jobs.hpp"
#include "inbox/postgres/jobs.hpp"
#include "inbox/sqlite/jobs.hpp"
#include "inbox/store/schema/migration_waits.hpp"
#include "inbox/store/schema/migrations.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

struct mail {
  std::string to;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(mail, to)
};

struct report {
  std::int64_t id;
  std::string body;
};

[[maybe_unused]] consteval auto inbox_table(std::type_identity<report>) {
  using namespace inbox::role;
  return describe<report, "reports">(id<&report::id>(generated),
                                     payload<&report::body>(),
                                     locked_until<"locked_until">(generated));
}

/// A stand that has the standard table.
struct standard_stand : stand {
  explicit standard_stand(cell where) : stand{where} {
    unbox(migrate(make_pool(), table));
  }

  std::int64_t jobs_where(const std::string& condition) {
    return db().count("SELECT count(*) FROM " + table + " WHERE " + condition);
  }

  template <class Handler>
  service& start(const job_queue<mail>& queue, Handler handler,
                 subscription_settings settings = {}) {
    auto& server = make_service().serve(queue, handler, std::move(settings));
    unbox(server.start());
    return server;
  }

  std::string table = name("inbox_jobs");
  job_queue<mail> mails{"mails", table};
  admin producer{make_pool()};
};

/// What a later release would add: one column, and version 2.
std::vector<std::string> second_migration(standard_stand& s) {
  const auto add = "ALTER TABLE " + s.table + " ADD COLUMN later text";
  const auto label = "'" + std::string{version_label} + "2'";
  if (s.is_postgres())
    return {add, "COMMENT ON TABLE " + s.table + " IS " + label};
  if (s.is_mariadb())
    return {add + ", COMMENT = " + label};
  return {add, "DROP INDEX inbox_jobs_libinbox_v1",
          "CREATE INDEX inbox_jobs_libinbox_v2 ON inbox_jobs (id) WHERE 0"};
}

expected<migration_result> migrate_further(const pool& database,
                                           const std::string& table,
                                           std::vector<std::string> step) {
  const auto& source = *schema_source::of(**database.to);
  auto schema = source.schema_of((*database.to)->speaks(),
                                 *table_name::parse(table));
  schema.migrations.push_back(std::move(step));
  const auto link = (*database.to)->connect();
  return link->open().and_then([&](const auto&) {
    return migration_waits{{}, table}.repeat_while_busy([&] {
      return apply_migrations(*link, source.lock_for_changes(), schema);
    });
  });
}

/// Runs `migration` on six threads. @returns how many of them changed a table.
template <class Migration>
int race(const Migration& migration) {
  std::vector<std::future<expected<migration_result>>> racers;
  for (int i = 0; i < 6; ++i)
    racers.push_back(std::async(std::launch::async, migration));
  int changes = 0;
  for (auto& racer : racers) {
    const auto result = unbox(racer.get());
    changes += result.from != result.to ? 1 : 0;
  }
  return changes;
}

std::unique_ptr<::sql::Connection> connect_to_mysql(const std::string& url) {
  const auto at = unbox(mysql::read_address(url));
  return std::unique_ptr<::sql::Connection>{get_driver_instance()->connect(
    at.socket.empty() ? "tcp://" + at.host + ":" + std::to_string(at.port)
                      : "unix://" + at.socket,
    at.user, at.password)};
}

/// Enqueues in a transaction of the database's own client library.
void enqueue_in_transaction(standard_stand& s, const mail& job, bool commits) {
  if (s.is_postgres()) {
    pqxx::connection link{s.address()};
    pqxx::work work{link};
    unbox(s.mails.enqueue(work, job));
    commits ? work.commit() : work.abort();
  } else if (s.is_mariadb()) {
    const auto link = connect_to_mysql(s.address());
    link->setAutoCommit(false);
    unbox(s.mails.enqueue(*link, job));
    commits ? link->commit() : link->rollback();
  } else {
    SQLite::Database link{s.file(), SQLite::OPEN_READWRITE};
    link.exec("BEGIN");
    unbox(s.mails.enqueue(link, job));
    link.exec(commits ? "COMMIT" : "ROLLBACK");
  }
}

/// Lets the next pools find unqualified tables in the stand's own schema.
void make_default_schema(stand& s) {
  if (s.is_postgres())
    s.session_options = {"search_path=" + s.schema()};
  if (!s.is_mariadb())
    return;
  auto url = s.address();
  const auto end = std::min(url.find('?'), url.size());
  const auto begin = url.rfind('/', end) + 1;
  s.other_url = url.replace(begin, end - begin, s.schema());
}

/// Serves mails by a handler that adds a log job in its own transaction, and
/// drops the mail to "bob".
template <class Db>
void start_with_follow_ups(standard_stand& s) {
  s.start(s.mails, [log = job_queue<std::string>{"log", s.table}](
                     const mail& job, transaction<Db>& work) {
    const auto added = log.enqueue(work, "sent to " + job.to);
    return added && job.to != "bob" ? ack() : drop();
  });
}

} // namespace

CONFORMANCE("T-21", "of concurrent calls, one creates the standard table") {
  stand s{where};
  const auto database = s.make_pool();
  const auto table = s.name("inbox_jobs");
  CAF_CHECK_EQUAL(race([&] { return migrate(database, table); }), 1);
  CAF_CHECK_EQUAL(unbox(migrate(database, table)).from, 1u);
}

CONFORMANCE("T-21", "a later migration runs once and keeps the jobs") {
  standard_stand s{where};
  unbox(s.mails.enqueue(s.producer, {.to = "ada"}));
  const auto database = s.make_pool();
  const auto step = second_migration(s);
  CAF_CHECK_EQUAL(
    race([&] { return migrate_further(database, s.table, step); }), 1);
  CAF_CHECK_EQUAL(s.jobs_where("later IS NULL AND status = 'pending'"), 1);
  check_refused(refusal(migrate(database, s.table)), errc::schema,
                {"has version 2", "uses version 1", "upgrade"});
  check_refused(s.refusal_of(unbox(s.mails.to_subscription())), errc::schema,
                {"has version 2"});
}

CONFORMANCE("T-21", "a failed migration leaves the previous version") {
  standard_stand s{where};
  auto step = second_migration(s);
  step.back() += " nonsense (";
  CAF_CHECK(!migrate_further(s.make_pool(), s.table, step));
  const auto again = migrate_further(s.make_pool(), s.table,
                                     second_migration(s));
  CAF_CHECK_EQUAL(unbox(again).from, 1u);
}

CONFORMANCE("T-21", "another table of that name is left unchanged") {
  stand s{where};
  s.add();
  check_refused(refusal(migrate(s.make_pool(), s.name())), errc::schema,
                {"is not a standard table"});
  s.serve(s.queue(), ack());
  INBOX_UNTIL(s, s.settlements() == 1);
}

CONFORMANCE("T-21", "a service does not create the standard table") {
  stand s{where};
  const auto table = s.name("inbox_jobs");
  check_refused(s.refusal_of(unbox(standard_queue("mails", {}, table))),
                errc::schema, {"inboxctl init"});
  CAF_CHECK_EQUAL(unbox(migrate(s.make_pool(), table)).from, 0u);
}

CONFORMANCE("T-22", "a typed job commits with the caller's transaction") {
  standard_stand s{where};
  enqueue_in_transaction(s, {.to = "bob"}, false);
  enqueue_in_transaction(s, {.to = "ada"}, true);
  CAF_CHECK_EQUAL(s.jobs_where("attempts = 0"), 1);
  std::promise<std::string> recipient;
  s.start(s.mails, [&](const mail& job) { recipient.set_value(job.to); });
  INBOX_UNTIL(s, s.jobs_where("status = 'done' AND attempts = 1") == 1);
  CAF_CHECK_EQUAL(recipient.get_future().get(), "ada");
  CAF_CHECK_EQUAL(s.jobs_where(R"(payload = '{"to":"ada"}')"), 1);
}

CONFORMANCE("T-22", "a handler's job commits with the handler's outcome") {
  standard_stand s{where};
  unbox(s.mails.enqueue_many(s.producer, {{.to = "ada"}, {.to = "bob"}}));
  if (s.is_postgres())
    start_with_follow_ups<postgres_db>(s);
  else if (s.is_mariadb())
    start_with_follow_ups<mysql_db>(s);
  else
    start_with_follow_ups<sqlite_db>(s);
  INBOX_UNTIL(s, s.jobs_where("finished_at IS NOT NULL") == 2);
  CAF_CHECK_EQUAL(s.jobs_where("status = 'discarded'"), 1);
  CAF_CHECK_EQUAL(s.jobs_where("queue = 'log'"), 1);
  CAF_CHECK_EQUAL(s.jobs_where("payload = 'sent to ada'"), 1);
}

CONFORMANCE("T-22", "a failing job is dead in place after 25 attempts") {
  standard_stand s{where};
  auto& server = s.start(
    s.mails, [](const mail&) { throw std::runtime_error{"no route"}; },
    {.poll_interval = 5ms, .on_failure = retry_it});
  unbox(s.mails.enqueue(server, {.to = "ada"}));
  INBOX_UNTIL(s, s.jobs_where("status = 'failed'") == 1);
  CAF_CHECK_EQUAL(s.jobs_where("attempts = 25 AND queue = 'mails' AND "
                               "last_error LIKE '%no route%'"),
                  1);
}

CONFORMANCE("T-22", "case and spaces count in queue names and unique keys") {
  standard_stand s{where};
  const std::vector<std::string> names{"Mails", "mails", "mails "};
  for (const auto& name : names) {
    const job_queue<mail> queue{name, s.table};
    CAF_CHECK(
      unbox(queue.enqueue(s.producer, {}, {.unique_key = name})).is_new());
  }
  s.start(s.mails, [](const mail&) {});
  INBOX_UNTIL(s, s.jobs_where("status = 'done'") > 0);
  CAF_CHECK_EQUAL(s.jobs_where("status = 'pending'"), 2);
  CAF_CHECK(unbox(s.producer.standard_queue_names(s.table)) == names);
}

CONFORMANCE("T-22", "a unique key is free again once its job has finished") {
  standard_stand s{where};
  const job_options once{.unique_key = "welcome"};
  const auto first = unbox(s.mails.enqueue(s.producer, {}, once));
  auto& server = s.start(s.mails, [](const mail&) {});
  INBOX_UNTIL(s, s.jobs_where("status = 'done'") == 1);
  s.stop(server);
  const auto second = unbox(s.mails.enqueue(s.producer, {}, once));
  CAF_CHECK(second.is_new() && second != first);
  const auto third = unbox(s.mails.enqueue(s.producer, {}, once));
  CAF_CHECK(!third.is_new() && third == second);
}

CONFORMANCE("T-22", "an invalid queue name or job is refused") {
  standard_stand s{where};
  for (const auto& name :
       {std::string{}, std::string{"a\nb"}, std::string(256, 'q')})
    check_refused(
      refusal(job_queue<mail>{name, s.table}.enqueue(s.producer, {})),
      errc::invalid_setting, {"not a valid queue name"});
  check_refused(
    refusal(s.mails.enqueue_many(s.producer, {{.to = "ada"}, {.to = "\xff"}})),
    errc::wrong_type, {"cannot be written as JSON"});
  CAF_CHECK_EQUAL(s.jobs_where("1 = 1"), 0);
}

CONFORMANCE("T-22", "jobs are deleted a day after they finished, if not dead") {
  standard_stand s{where};
  unbox(s.mails.enqueue_many(s.producer, std::vector<mail>(2054)));
  const auto finish = [&](const std::string& ids, duration ago,
                          const std::string& more) {
    s.db().run("UPDATE " + s.table + " SET finished_at = "
               + s.db().instant(host_now() - ago) + more + " WHERE id " + ids);
  };
  finish("> 1", 25h, ", status = 'done'");
  finish("= 2", 23h, "");
  finish("= 3", 25h, ", status = 'failed'");
  finish("= 4", 25h, ", queue = 'other'");
  auto& server = s.start(s.mails, [](const mail&) { return retry_after(1h); });
  INBOX_UNTIL(s, s.jobs_where("id > 4") == 0);
  s.stop(server);
  CAF_CHECK_EQUAL(s.jobs_where("id <= 4"), 4);
}

CONFORMANCE("T-23", "two services prune a table of the user's") {
  stand s{where, {.processed_at = true}};
  s.add_many(450, ", processed_at", ", " + s.db().instant(host_now() - 2h));
  s.add_many(1, ", processed_at", ", " + s.db().instant(host_now() - 1min));
  const auto delayed = s.add({.due_in = 1h});
  // SQLite serves the advisory form in one process only.
  for (int i = 0; i < (s.is_sqlite() && s.is_advisory() ? 1 : 2); ++i)
    s.serve(s.queue({.keep_finished = 1h}), ack());
  INBOX_UNTIL(s, s.count() <= 2);
  CAF_CHECK_EQUAL(s.count(), 2);
  CAF_CHECK(s.find(delayed));
  CAF_CHECK_EQUAL(s.logged("could not be deleted"), 0u);
}

CAF_TEST(pruning soon retries a locked job and reports only a lasting lock) {
  for (const auto where : {cell::postgres_lease, cell::mariadb_row_lock}) {
    stand s{where, {.processed_at = true}};
    s.add_many(3, ", processed_at", ", " + s.db().instant(host_now() - 2h));
    s.db().run("CREATE TABLE notes (job_id bigint PRIMARY KEY, FOREIGN KEY "
               "(job_id) REFERENCES jobs (id) ON DELETE CASCADE)");
    s.db().run("INSERT INTO notes VALUES (1), (2)");
    const auto lock_note = [&s](const std::string& id) {
      auto holder = s.client();
      holder->run("BEGIN");
      holder->run("DELETE FROM notes WHERE job_id = " + id);
      return holder;
    };
    const auto brief = lock_note("1");
    const auto lasting = lock_note("2");
    s.serve(s.queue({.keep_finished = 1h}), ack());
    INBOX_UNTIL(s, s.count() == 2);
    brief->run("ROLLBACK");
    INBOX_UNTIL(s, s.logged("could not be deleted") == 1);
    CAF_CHECK_EQUAL(s.count(), 1);
    lasting->run("ROLLBACK");
  }
}

CONFORMANCE("T-23", "pruning reports a refused job and goes on") {
  stand s{where, {.processed_at = true}};
  s.add_many(3, ", processed_at", ", " + s.db().instant(host_now() - 2h));
  s.keep_from_ending(s.rows().front().id);
  s.serve(s.queue({.keep_finished = 1s}), ack());
  INBOX_UNTIL(s, s.logged("could not be deleted") == 1);
  CAF_CHECK_EQUAL(s.count(), 1);
  s.let_end();
  INBOX_UNTIL(s, s.count() == 0);
}

CONFORMANCE("T-23", "pruning gets past more than a page of refused jobs") {
  standard_stand s{where};
  unbox(s.mails.enqueue_many(s.producer, std::vector<mail>(1030)));
  s.db().run("UPDATE " + s.table + " SET status = 'done', finished_at = "
             + s.db().instant(host_now() - 25h));
  if (s.is_sqlite()) { // Foreign keys are off by default.
    s.db().run(
      "CREATE TRIGGER kept BEFORE DELETE ON inbox_jobs WHEN old.id <= 1010"
      " BEGIN SELECT RAISE(ABORT, 'kept'); END");
  } else {
    const auto receipts = s.name("receipts");
    s.db().run("CREATE TABLE " + receipts
               + " (job_id bigint PRIMARY KEY,"
                 " FOREIGN KEY (job_id) REFERENCES "
               + s.table + " (id))");
    s.db().run("INSERT INTO " + receipts + " SELECT id FROM " + s.table
               + " WHERE id <= 1010");
  }
  auto& server = s.start(s.mails, [](const mail&) {});
  INBOX_UNTIL(s, s.jobs_where("id > 1010") == 0);
  s.stop(server);
  CAF_CHECK_EQUAL(s.jobs_where("id <= 1010"), 1010);
}

CONFORMANCE("T-24", "the table of a described struct is created once") {
  stand s{where};
  make_default_schema(s);
  unbox(create_table<report>(s.make_pool()));
  auto& server = s.make_service().serve<report>("reports",
                                                [](const report&) {});
  unbox(create_table<report>(s.make_pool()));
  unbox(server.start());
  unbox(server.enqueue("reports", report{.id = 0, .body = "weekly"}));
  INBOX_UNTIL(s, stand::figures(server).acked == 1);
}

CAF_TEST(creating tables that exist waits for no writer) {
  stand s{cell::postgres_lease};
  admin api{s.make_pool()};
  unbox(api.create_tables(s.queue()));
  const auto writer = s.client();
  writer->run("BEGIN; DELETE FROM jobs");
  CAF_CHECK(api.create_tables(s.queue()).has_value());
  writer->run("COMMIT");
}
