// Every write, through every target, on each database.
#define CAF_SUITE every_write
#include "targets.hpp"
#include "writes.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// The write reaches one job, which returns the text as its result.
void check_arrival(write_shop& shop, const write_input& input) {
  const value id = shop.db->count(
    "SELECT max(id) FROM inbox_jobs WHERE unique_key = '" + input.key
    + "' OR payload = '" + input.text + "'");
  shop.db->run("UPDATE inbox_jobs SET run_at = created_at WHERE id = "
               + id_text(id));
  shop.server->wake("jobs");
  CAF_CHECK_EQUAL(shop.await_end(id), input.text);
  CAF_CHECK_EQUAL(rows_with(shop, "inbox_jobs", "result", input.text), 1);
}

/// The request's job has the result that a direct call would return.
void check_request(write_shop& shop, const write_case& row) {
  const value id = shop.db->count(
    "SELECT id FROM inbox_jobs WHERE queue = 'inbox.signals'");
  shop.server->wake("inbox.signals");
  CAF_CHECK_EQUAL(shop.await_end(id), row.answer);
  shop.db->run("DELETE FROM inbox_jobs WHERE id = " + id_text(id));
}

std::string answer_of(const write_target& target, const write_case& row) {
  if (!target.runs_statements)
    return row.answer;
  return row.debounces() ? "refused" : "ran";
}

void check_cell(write_shop& shop, const write_target& target,
                const write_case& row) {
  CAF_MESSAGE(target.name << ": " << row.name);
  const auto input = prepare(shop, row);
  const auto wanted = answer_of(target, row);
  const auto write = [&](bool commits) {
    std::string answer;
    target.run([&](const writer& calls) { answer = row.write(calls, input); },
               commits);
    CAF_REQUIRE_EQUAL(std::string_view{answer}, std::string_view{wanted});
  };
  if (target.can_roll_back) {
    write(false);
    CAF_CHECK_EQUAL(stored_copies(shop, input.text), 0);
  }
  write(true);
  if (target.runs_statements && !row.is_enqueue() && row.answer != "recorded")
    check_request(shop, row);
  if (!row.is_stored() || wanted == "refused")
    CAF_CHECK_EQUAL(stored_copies(shop, input.text), 0);
  else if (row.answer == "recorded")
    CAF_CHECK_EQUAL(rows_with(shop, "inbox_outbox", "payload", input.text), 1);
  else
    check_arrival(shop, input);
}

template <class Db>
void check_table(cell where) {
  if (!has_server(where))
    return;
  write_shop shop{where};
  serve_writers<Db>(shop);
  // No handler processes the events, so their records stay.
  shop.server->route("events", shop.queue.description).use(shop.records);
  shop.server->serve(shop.jobs, echo_workflow, shop.settings());
  unbox(shop.server->start());
  queue_host host;
  for (const auto& target : all_targets(shop, host))
    for (const auto& row : all_writes())
      if (row.is_enqueue() || !target.only_enqueues)
        check_cell(shop, target, row);
}

} // namespace

CAF_TEST(every write works through every target on SQLite) {
  check_table<sqlite_db>(cell::sqlite_lease);
}

CAF_TEST(every write works through every target on Postgres) {
  check_table<postgres_db>(cell::postgres_lease);
}

CAF_TEST(every write works through every target on MySQL) {
  check_table<mysql_db>(cell::mariadb_lease);
}

CAF_TEST(a write on MySQL survives changes since the snapshot of its caller) {
  if (!has_server(cell::mariadb_lease))
    return;
  write_shop shop{cell::mariadb_lease};
  const auto target = mysql_caller(shop, "REPEATABLE READ");
  for (const auto& row : all_writes()) {
    CAF_MESSAGE(row.name);
    const auto input = prepare(shop, row);
    const auto write = [&](const writer& calls) {
      shop.db->run("UPDATE inbox_jobs SET priority = priority + 1");
      CAF_CHECK_EQUAL(row.write(calls, input), row.answer);
    };
    target.run(write, true);
    CAF_CHECK_EQUAL(stored_copies(shop, input.text), row.is_stored() ? 1 : 0);
  }
}

CAF_TEST(an INSERT for MariaDB keeps a duplicate that is newer than the snapshot) {
  if (!has_server(cell::mariadb_lease))
    return;
  write_shop shop{cell::mariadb_lease};
  const job_options once{.unique_key = "once"};
  for (const auto& client : other_clients(shop)) {
    client.command("SET autocommit = 1 "
                   "/*M!101108 , innodb_snapshot_isolation = ON*/");
    client.command("START TRANSACTION WITH CONSISTENT SNAPSHOT");
    unbox(shop.jobs.enqueue(shop.operators, "first", once));
    auto insert = unbox(
      shop.jobs.insert_statement(format_of(shop, client), "second", once));
    // The text names the version in which the setting became the default.
    const auto version = insert.text.find("110602");
    CAF_REQUIRE(version != std::string::npos);
    insert.text.replace(version, 6, "101108");
    client.run(insert);
    client.command("COMMIT");
    CAF_CHECK_EQUAL(shop.db->count("SELECT count(*) FROM inbox_jobs"), 1);
    shop.db->run("DELETE FROM inbox_jobs");
  }
}
