// Every write on a caller's SQLite handle, beside other connections and
// threads.
#define CAF_SUITE sqlite_handles
#include <thread>

#include "targets.hpp"
#include "writes.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

struct sqlite_handles {
  SQLite::Database open() const {
    return SQLite::Database{login_of(shop).database,
                            SQLite::OPEN_READWRITE | SQLite::OPEN_FULLMUTEX};
  }

  bool has_transaction() const { return sqlite3_get_autocommit(handle) == 0; }

  /// @param obstruct makes the next commit fail; `clear` ends that.
  void check_failed_commits(const std::function<void()>& obstruct,
                            const std::function<void()>& clear) {
    for (const auto& row : all_writes()) {
      if (!row.is_stored())
        continue;
      CAF_MESSAGE(row.name);
      const auto input = prepare(shop, row);
      obstruct();
      CAF_CHECK_NOT_EQUAL(row.write(calls, input), row.answer);
      CAF_REQUIRE(!has_transaction());
      clear();
      CAF_CHECK_EQUAL(stored_copies(shop, input.text), 0);
      CAF_CHECK_EQUAL(row.write(calls, input), row.answer);
      CAF_CHECK_EQUAL(stored_copies(shop, input.text), 1);
    }
  }

  write_shop shop{cell::sqlite_lease};
  SQLite::Database caller = open();
  SQLite::Database other = open();
  sqlite3* handle = caller.getHandle();
  writer calls = caller_writer<sqlite_db>(shop, handle);
};

/// A busy handler that ends the other connection's transaction.
int commit_other(void* other, int /*calls*/) {
  return static_cast<int>(
    static_cast<SQLite::Database*>(other)->tryExec("COMMIT") == SQLITE_OK);
}

} // namespace

CAF_TEST_FIXTURE_SCOPE(sqlite_handles_tests, sqlite_handles)

CAF_TEST(a commit that a reader blocks is rolled back) {
  CAF_REQUIRE_EQUAL(caller.execAndGet("PRAGMA journal_mode").getString(),
                    "delete");
  check_failed_commits(
    [this] { other.exec("BEGIN; SELECT count(*) FROM inbox_jobs"); },
    [this] { other.exec("COMMIT"); });
}

CAF_TEST(a commit that breaks a deferred constraint is rolled back) {
  caller.exec(
    "PRAGMA foreign_keys = ON; CREATE TABLE orphans (job REFERENCES "
    "inbox_jobs DEFERRABLE INITIALLY DEFERRED); CREATE TABLE armed (n)");
  for (const std::string table :
       {"inbox_jobs", "inbox_steps", "inbox_messages", "inbox_outbox"})
    for (const char* change : {"INSERT", "UPDATE"})
      caller.exec(
        std::string{"CREATE TEMP TRIGGER "}
          .append(table)
          .append(change)
          .append(" AFTER ")
          .append(change)
          .append(" ON ")
          .append(table)
          .append(" BEGIN INSERT INTO orphans SELECT -1 FROM armed; END"));
  check_failed_commits([this] { caller.exec("INSERT INTO armed VALUES (1)"); },
                       [this] { caller.exec("DELETE FROM armed"); });
}

CAF_TEST(every write waits for another writer) {
  sqlite3_busy_handler(handle, commit_other, &other);
  for (const bool in_transaction : {false, true})
    for (const auto& row : all_writes()) {
      CAF_MESSAGE(row.name);
      const auto input = prepare(shop, row);
      other.exec("BEGIN IMMEDIATE");
      caller.exec(in_transaction ? "BEGIN" : "");
      CAF_REQUIRE_EQUAL(row.write(calls, input), row.answer);
      caller.exec(in_transaction ? "COMMIT" : "");
      CAF_CHECK_EQUAL(stored_copies(shop, input.text), row.is_stored() ? 1 : 0);
    }
}

CAF_TEST(a write does not wait for an attached file) {
  const auto attach = "ATTACH '" + login_of(shop).database + ".more' AS more";
  const SQLite::Database created{login_of(shop).database + ".more",
                                 SQLite::OPEN_READWRITE | SQLite::OPEN_CREATE};
  caller.exec(attach);
  other.exec(attach + "; BEGIN; CREATE TABLE more.orders (n)");
  CAF_CHECK_EQUAL(calls.enqueue("x", {}), "added");
}

CAF_TEST(a job is stored while the caller reads a query) {
  shop.add();
  shop.add();
  SQLite::Statement query{caller, "SELECT id FROM inbox_jobs WHERE id <= 2"};
  int rows = 0;
  while (query.executeStep()) {
    CAF_CHECK(!sqlite::enqueue_many(
      handle, std::vector<seen_message>{{"twice"}, {"twice"}}));
    CAF_CHECK_EQUAL(calls.enqueue("from a row", {}), "added");
    CAF_CHECK_EQUAL(stored_copies(shop, "from a row"), ++rows);
  }
  CAF_CHECK_EQUAL(rows, 2);
}

CAF_TEST(a call that cannot wait says why) {
  caller.exec("PRAGMA journal_mode = WAL");
  shop.add();
  SQLite::Statement query{caller, "SELECT id FROM inbox_jobs"};
  query.executeStep();
  shop.add();
  const auto answer = calls.enqueue("x", {});
  CAF_CHECK(answer.find("finish its open queries") != std::string::npos);
  query.reset();
  CAF_CHECK_EQUAL(calls.enqueue("x", {}), "added");
}

CAF_TEST(a call keeps the id of the last INSERT) {
  caller.exec("CREATE TABLE orders (id INTEGER PRIMARY KEY); "
              "INSERT INTO orders VALUES (777)");
  CAF_CHECK_EQUAL(calls.enqueue("x", {}), "added");
  CAF_CHECK_EQUAL(caller.getLastInsertRowid(), 777);
}

CAF_TEST(a progress handler that stops a call leaves no transaction) {
  for (int steps = 1;; ++steps) {
    const auto text = "after " + std::to_string(steps) + " steps";
    int left = steps;
    sqlite3_progress_handler(
      handle, 1,
      [](void* count) {
        return static_cast<int>(--*static_cast<int*>(count) == 0);
      },
      &left);
    const auto answer = calls.enqueue(text, {});
    sqlite3_progress_handler(handle, 0, nullptr, nullptr);
    CAF_REQUIRE(!has_transaction());
    if (!answer.starts_with("outcome_unknown"))
      CAF_CHECK_EQUAL(stored_copies(shop, text), answer == "added" ? 1 : 0);
    if (left > 0)
      break;
  }
}

CAF_TEST(an interrupt during an open query leaves no transaction) {
  shop.add();
  SQLite::Statement query{caller, "SELECT id FROM inbox_jobs"};
  query.executeStep();
  // The interrupt comes after the job's INSERT, and fails the commit.
  const auto on_end = [](unsigned, void* handle, void* statement, void*) {
    const std::string_view text = sqlite3_sql(
      static_cast<sqlite3_stmt*>(statement));
    if (text.find("RETURNING") != std::string_view::npos)
      sqlite3_interrupt(static_cast<sqlite3*>(handle));
    return 0;
  };
  sqlite3_trace_v2(handle, SQLITE_TRACE_PROFILE, on_end, handle);
  CAF_CHECK_NOT_EQUAL(calls.enqueue("interrupted", {}), "added");
  CAF_CHECK(!has_transaction());
  CAF_CHECK_EQUAL(stored_copies(shop, "interrupted"), 0);
}

CAF_TEST(a write to an attached file waits although the main one is locked) {
  SQLite::Database own{":memory:", SQLite::OPEN_READWRITE};
  own.exec("ATTACH '" + login_of(shop).database
           + "' AS queues; BEGIN; "
             "CREATE TABLE orders (n)");
  sqlite3_busy_handler(own.getHandle(), commit_other, &other);
  other.exec("BEGIN IMMEDIATE");
  unbox(shop.jobs.enqueue(
    own, "x", {.unique_key = "key", .on_duplicate = duplicate::replace}));
}

CAF_TEST(a job that ends the transaction is not stored outside it) {
  caller.exec("CREATE TRIGGER once AFTER INSERT ON inbox_jobs WHEN EXISTS "
              "(SELECT 1 FROM seen_messages) BEGIN SELECT RAISE(ROLLBACK, "
              "'no'); END; BEGIN");
  CAF_CHECK_EQUAL(calls.remember("first"), "new");
  const auto answer = calls.enqueue("refused", {.unique_key = "key"});
  CAF_CHECK(answer.find("rolled back the transaction") != std::string::npos);
  CAF_CHECK_EQUAL(stored_copies(shop, "refused"), 0);
}

CAF_TEST(threads that share a handle store every write and their own) {
  constexpr int threads = 4, rounds = 3;
  caller.exec("PRAGMA synchronous = OFF; CREATE TABLE orders (n)");
  struct planned_write {
    write_case row;
    write_input input;
    std::string answer{};
  };
  std::vector<std::vector<planned_write>> plans(threads);
  for (int round = 0; round < threads * rounds; ++round)
    for (const auto& row : all_writes())
      plans[round % threads].push_back(
        {.row = row, .input = prepare(shop, row)});
  std::vector<std::jthread> running;
  for (auto& plan : plans)
    running.emplace_back([&] {
      for (auto& write : plan) {
        write.answer = write.row.write(calls, write.input);
        // This refused write must not undo another thread's.
        if (!sqlite::enqueue_many(
              handle, std::vector<seen_message>{{"twice"}, {"twice"}}))
          caller.tryExec("INSERT INTO orders VALUES (1)");
      }
    });
  running.clear();
  CAF_REQUIRE(!has_transaction());
  for (const auto& plan : plans)
    for (const auto& [row, input, answer] : plan) {
      CAF_CHECK_EQUAL(answer, row.answer);
      CAF_CHECK_EQUAL(stored_copies(shop, input.text), row.is_stored() ? 1 : 0);
    }
  CAF_CHECK_EQUAL(shop.db->count("SELECT count(*) FROM orders"),
                  threads * std::ssize(plans.front()));
}

CAF_TEST_FIXTURE_SCOPE_END()
