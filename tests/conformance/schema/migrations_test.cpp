// Schema changes under a running service.
#define CAF_SUITE conformance_migrations
#include "inbox/test/conformance.hpp"

#include <array>

#include "inbox/test/random.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

constexpr std::int64_t last_attempt = 20;

/// The tables `jobs` and `dead`, which begin with narrow types, and the
/// migrations that an application might run on them.
class migrated_tables {
public:
  explicit migrated_tables(stand& s) : stand_{s} {
    run("DROP TABLE jobs");
    if (s.is_postgres())
      run("CREATE DOMAIN document AS bytea");
    create("jobs");
    audit("jobs");
    create("dead");
  }

  subscription queue() const {
    return stand_.queue({.workers = 3,
                         .poll_interval = 50ms,
                         .lease = 2s,
                         .max_attempts = last_attempt,
                         .dead_letter = stand_.name("dead")});
  }

  /// Adds a job whose payload, and every added column, holds its id.
  std::int64_t add(std::int64_t attempt = 1) {
    const auto id = std::to_string(++last_id_);
    std::string names = "id, attempt, payload, retry_after";
    auto values = id + ", " + std::to_string(attempt) + ", '" + id + "', "
                  + stand_.db().instant(host_now() - 1s);
    for (const auto& column : added_) {
      names.append(", ").append(column);
      values.append(", '").append(id).append("'");
    }
    run("INSERT INTO jobs (" + names + ") VALUES (" + values + ")");
    return last_id_;
  }

  /// Later ids do not fit the old type.
  void widen_id() {
    change_type("id", id_type_ = "bigint");
    last_id_ += 5'000'000'000;
  }
  void widen_attempt() { change_type("attempt", attempt_type_ = "bigint"); }
  void widen_payload() {
    payload_type_ = stand_.is_postgres() ? "document" : stand_.types().octets;
    change_type("payload", payload_type_);
  }

  void add_column() {
    added_.push_back(new_name());
    for (const std::string table : {"dead", "jobs"})
      run("ALTER TABLE " + table + " ADD COLUMN " + added_.back() + " text");
  }

  void drop_column() {
    if (added_.empty())
      return;
    for (const std::string table : {"jobs", "dead"})
      run("ALTER TABLE " + table + " DROP COLUMN " + added_.back());
    added_.pop_back();
  }

  void rename_column() {
    if (added_.empty())
      return;
    const auto before = std::exchange(added_.back(), new_name());
    for (const char* table : {"dead", "jobs"})
      rename(table, before, added_.back());
  }

  void rename_payload_and_back() {
    rename("jobs", "payload", "body");
    rename("jobs", "body", "payload");
  }

  /// Copies the jobs to a new table. No table has the name in the meantime.
  void swap() {
    const auto next = new_name();
    const auto previous = new_name();
    create(next, is_partitioned_);
    run("ALTER TABLE jobs RENAME TO " + previous);
    run("INSERT INTO " + next + " SELECT * FROM " + previous);
    run("DROP TABLE " + previous);
    audit(next);
    run("ALTER TABLE " + next + " RENAME TO jobs");
  }

  void toggle_partitions() {
    is_partitioned_ = !is_partitioned_ && !stand_.is_sqlite();
    swap();
  }

  const std::vector<std::string>& added_columns() const { return added_; }

  void rename(const std::string& table, const std::string& from,
              const std::string& to) {
    run("ALTER TABLE " + table + " RENAME COLUMN " + from + " TO " + to);
  }

private:
  void run(const std::string& text) { stand_.db().run(text); }
  std::string new_name() { return "added" + std::to_string(++names_); }

  void create(const std::string& table, bool is_partitioned = false) {
    const auto instant = stand_.types().instant;
    auto text = "CREATE TABLE " + table + " (id " + id_type_
                + " PRIMARY KEY, retry_after " + instant + ", attempt "
                + attempt_type_ + " NOT NULL DEFAULT 1, locked_until " + instant
                + ", payload " + payload_type_;
    for (const auto& column : added_)
      text.append(", ").append(column).append(" text");
    if (!is_partitioned)
      return run(text + ")");
    if (stand_.is_mariadb())
      return run(text + ") PARTITION BY HASH (id) PARTITIONS 2");
    run(text + ") PARTITION BY HASH (id)");
    for (const char* remainder : {"0", "1"})
      run("CREATE TABLE " + new_name() + " PARTITION OF " + table
          + " FOR VALUES WITH (MODULUS 2, REMAINDER " + remainder + ")");
  }

  void audit(const std::string& table) {
    const auto trigger = "CREATE TRIGGER " + new_name() + " AFTER DELETE ON "
                         + table + " FOR EACH ROW ";
    const std::string note = "INSERT INTO settlements (id) VALUES (OLD.id)";
    run(trigger
        + (stand_.is_postgres() ? "EXECUTE FUNCTION settled()"
           : stand_.is_sqlite() ? "BEGIN " + note + "; END"
                                : note));
  }

  /// SQLite changes a type by copying the table.
  void change_type(const std::string& column, const std::string& type) {
    if (stand_.is_sqlite())
      return swap();
    const auto change = stand_.is_postgres()
                          ? " ALTER " + column + " TYPE " + type
                          : " MODIFY " + column + " " + type;
    run("ALTER TABLE dead" + change);
    if (is_partitioned_ && stand_.is_postgres() && column == "id")
      return swap(); // a partition key keeps its type
    run("ALTER TABLE jobs" + change);
  }

  stand& stand_;
  std::string id_type_ = "int";
  std::string attempt_type_ = "smallint";
  std::string payload_type_ = stand_.is_mariadb() ? "varbinary(20)"
                                                  : stand_.types().octets;
  std::vector<std::string> added_;
  bool is_partitioned_ = false;
  std::int64_t last_id_ = 0;
  int names_ = 0;
};

handled fail_last_attempt(const call& c, context&) {
  return c.attempt >= last_attempt ? retry() : ack();
}

void check_payloads(const stand& s) {
  const auto calls = s.seen.all();
  CAF_CHECK(std::ranges::all_of(
    calls, [](const call& c) { return c.payload == std::to_string(c.id); }));
}

/// Runs one job that succeeds and one that becomes a dead letter.
void check_both_outcomes(stand& s, migrated_tables& tables) {
  const auto good = tables.add();
  const auto bad = std::to_string(tables.add(last_attempt));
  INBOX_UNTIL(s, s.count("jobs WHERE id >= " + std::to_string(good)) == 0);
  auto whole = "dead WHERE payload = '" + bad + "'";
  for (const auto& column : tables.added_columns())
    whole.append(" AND ").append(column).append(" = '").append(bad).append("'");
  CAF_CHECK_EQUAL(s.count(whole), 1);
  CAF_CHECK_EQUAL(s.seen.of(good).size(), 1u);
}

constexpr std::array migrations{&migrated_tables::widen_id,
                                &migrated_tables::widen_attempt,
                                &migrated_tables::widen_payload,
                                &migrated_tables::add_column,
                                &migrated_tables::swap,
                                &migrated_tables::rename_column,
                                &migrated_tables::rename_payload_and_back,
                                &migrated_tables::toggle_partitions,
                                &migrated_tables::drop_column};

} // namespace

CONFORMANCE("B64", "jobs and dead letters are whole after each migration") {
  stand s{where, {.group = false}};
  migrated_tables tables{s};
  s.serve(tables.queue(), fail_last_attempt);
  check_both_outcomes(s, tables);
  for (const auto migration : migrations) {
    (tables.*migration)();
    check_both_outcomes(s, tables);
  }
  check_payloads(s);
}

CONFORMANCE("B64", "random migrations during a drain settle each job once") {
  test::random dice;
  stand s{where, {.group = false}};
  migrated_tables tables{s};
  s.db().run("INSERT INTO jobs (id, retry_after) VALUES (-1, "
             + s.db().instant(host_now() + 24h) + ")");
  s.serve(tables.queue(), fail_last_attempt);
  std::int64_t jobs = 0;
  std::int64_t dead = 0;
  for (int round = 0; round < 10; ++round) {
    for (int i = 0; i < 12; ++i, ++jobs) {
      const bool fails = dice.chance(20);
      dead += fails ? 1 : 0;
      tables.add(fails ? last_attempt : 1);
    }
    (tables.*migrations.at(dice.below(migrations.size())))();
  }
  INBOX_UNTIL(s, s.count() == 1);
  CAF_CHECK_EQUAL(s.count("settlements"), jobs);
  CAF_CHECK_EQUAL(s.db().count("SELECT count(DISTINCT id) FROM settlements"),
                  jobs);
  CAF_CHECK_EQUAL(s.count("dead"), dead);
  CAF_CHECK_EQUAL(
    s.count("jobs WHERE id = -1 AND attempt = 1 AND locked_until IS NULL"), 1);
  check_both_outcomes(s, tables);
  check_payloads(s);
}

CONFORMANCE("B64", "a queue stops while a column that it needs is missing") {
  stand s{where, {.group = false}};
  migrated_tables tables{s};
  s.serve(tables.queue(), fail_last_attempt);
  check_both_outcomes(s, tables);
  tables.rename("jobs", "payload", "body");
  s.db().run("INSERT INTO jobs (id, body) VALUES (100, '100')");
  INBOX_UNTIL(s, s.logged("payload", log_level::error) > 0);
  CAF_CHECK(s.seen.of(100).empty());
  tables.rename("jobs", "body", "payload");
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.of(100).at(0).attempt, 1u);
}

CONFORMANCE("B64", "a change that no statement notices stops the queue too") {
  stand s{where, {.unique_key = true}};
  auto& served = s.serve(s.queue({.poll_interval = 50ms}), ack());
  s.db().run(s.is_mariadb() ? "DROP INDEX jobs_unique ON jobs"
                            : "DROP INDEX jobs_unique");
  INBOX_UNTIL(s, s.logged("has no unique index", log_level::error) > 0);
  s.add();
  const auto refused = stand::figures(served).failed_claims;
  INBOX_UNTIL(s, stand::figures(served).failed_claims > refused);
  CAF_CHECK_EQUAL(s.seen.size(), 0u);
  s.db().run("CREATE UNIQUE INDEX jobs_unique ON jobs (task)");
  INBOX_UNTIL(s, s.count() == 0);
}

CONFORMANCE("B64", "a new column that dead letters would lose is reported") {
  stand s{where, {.group = false}};
  migrated_tables tables{s};
  s.serve(tables.queue(), fail_last_attempt);
  s.db().run("ALTER TABLE jobs ADD COLUMN tenant text");
  check_both_outcomes(s, tables);
  INBOX_UNTIL(s, s.logged("no column \"tenant\"", log_level::warning) == 1);
}

CONFORMANCE("B64", "a job that ends while its table is missing is settled") {
  door gate;
  stand s{where, {.group = false}};
  migrated_tables tables{s};
  const auto slow = tables.add();
  s.serve(tables.queue(), [&](const call& c, context& about) {
    if (c.id == slow)
      gate.wait(about);
    return fail_last_attempt(c, about);
  });
  INBOX_UNTIL(s, s.seen.size() == 1);
  tables.add_column(); // the slow job's connection will meet new statements
  check_both_outcomes(s, tables);
  s.db().run("ALTER TABLE jobs RENAME TO away");
  gate.open();
  INBOX_UNTIL(s, s.logged("event=ack") > 0);
  s.db().run("ALTER TABLE away RENAME TO jobs");
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.count("settlements WHERE id = " + std::to_string(slow)), 1);
}

CONFORMANCE("B64", "a new column of the wrong type loses no dead letter's value") {
  stand s{where, {.group = false}};
  migrated_tables tables{s};
  s.serve(tables.queue(), fail_last_attempt);
  s.db().run("ALTER TABLE jobs ADD COLUMN extra text");
  s.db().run("ALTER TABLE dead ADD COLUMN extra integer");
  s.db().run("INSERT INTO jobs (id, attempt, payload, extra) VALUES (100, "
             + std::to_string(last_attempt) + ", '100', 'kept')");
  // SQLite stores text in an integer column. A server rejects the move.
  INBOX_UNTIL(s, s.count() == 0
                   || (!s.is_sqlite() && s.logged("event=dead_letter") > 0));
  const std::string holder = s.is_sqlite() ? "dead" : "jobs";
  CAF_CHECK_EQUAL(s.count(holder + " WHERE extra = 'kept'"), 1);
  const auto good = std::to_string(tables.add());
  INBOX_UNTIL(s, s.count("jobs WHERE id = " + good) == 0);
}

CONFORMANCE("B64", "a change of the dead-letter table alone is seen by a move") {
  stand s{where, {.group = false}};
  migrated_tables tables{s};
  s.db().run("ALTER TABLE jobs ADD COLUMN extra text");
  s.serve(tables.queue(), fail_last_attempt);
  check_both_outcomes(s, tables);
  s.db().run("ALTER TABLE dead ADD COLUMN extra text");
  s.db().run("INSERT INTO jobs (id, attempt, payload, extra) VALUES (100, "
             + std::to_string(last_attempt) + ", '100', 'kept')");
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.count("dead WHERE extra = 'kept'"), 1);
}
