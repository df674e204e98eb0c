#include "inbox/store/lock_waits.hpp"

#include <atomic>

#include "inbox/statements/conditions.hpp"

namespace inbox::store {

namespace {

expected<void> shorten_postgres_waits(connection& database,
                                      std::chrono::seconds wait) {
  const value time{wait == 0s ? "5ms" : std::to_string(wait.count()) + "s"};
  return database.execute_pipelined(
    "SELECT set_config('lock_timeout', $1, true) WHERE "
    "current_setting('lock_timeout')::interval NOT BETWEEN '1ms' AND "
    "$1::text::interval",
    {&time, 1});
}

expected<void> shorten_mysql_waits(connection& database,
                                   std::chrono::seconds wait) {
  const auto time = wait == 0s ? "IF(VERSION() LIKE '%MariaDB%', 0, 1)"
                               : "LEAST(@@innodb_lock_wait_timeout, "
                                   + std::to_string(wait.count()) + ")";
  return database.execute_pipelined(
    "SET @inbox_row_wait = @@innodb_lock_wait_timeout, "
    "@inbox_table_wait = @@lock_wait_timeout, innodb_lock_wait_timeout = "
      + time + ", lock_wait_timeout = " + time,
    {});
}

constexpr std::string_view restore_mysql_waits
  = "SET innodb_lock_wait_timeout = CAST(@inbox_row_wait AS UNSIGNED), "
    "lock_wait_timeout = CAST(@inbox_table_wait AS UNSIGNED)";

} // namespace

expected<void>
transact_without_waiting(connection& database, const dialect& sql,
                         const std::function<expected<void>()>& work,
                         std::chrono::seconds wait) {
  const bool is_mysql = sql.name() == "mysql";
  if (!is_mysql && sql.name() != "postgres")
    return transact(database, work);
  bool needs_restoring = false;
  auto done = transact_pipelined(database, [&] {
    const auto shortened = is_mysql ? shorten_mysql_waits(database, wait)
                                    : shorten_postgres_waits(database, wait);
    needs_restoring = is_mysql && shortened;
    return shortened.and_then(work);
  });
  if (needs_restoring && !database.execute(restore_mysql_waits, {}))
    database.interrupt(); // other borrowers must not inherit the short waits
  return done;
}

expected<bool> in_savepoint(connection& database,
                            const std::function<expected<void>()>& work) {
  const auto done = database.execute("SAVEPOINT inbox_part", {})
                      .and_then([&work](const execution&) { return work(); });
  if (!done
      && (done.error().code() == errc::conflict
          || !database.execute("ROLLBACK TO SAVEPOINT inbox_part", {})))
    return tl::make_unexpected(done.error());
  return database.execute("RELEASE SAVEPOINT inbox_part", {})
    .map([&done](const execution&) { return done.has_value(); });
}

sql::fragment for_update(const dialect& sql, bool skips_locked) {
  const std::string skip = skips_locked ? " SKIP LOCKED" : "";
  if (sql.name() == "postgres")
    return sql::literal(" FOR NO KEY UPDATE" + skip);
  return sql::literal(sql.name() == "mysql" ? " FOR UPDATE" + skip : "");
}

sql::fragment by_primary_key(const dialect& sql) {
  return sql::literal(sql.name() == "mysql" ? " FORCE INDEX (PRIMARY)" : "");
}

/// The first comment is read by MariaDB, and the second by MySQL.
expected<bool> lock_briefly(const executor& tables,
                            std::span<const value> ids) {
  static std::atomic<std::size_t> calls{0};
  const auto lock = [&] {
    return tables.execute(
      "/*M! SET STATEMENT max_statement_time = 0.025, "
      "innodb_lock_wait_timeout = 1 FOR */ "
      "SELECT /*+ MAX_EXECUTION_TIME(25) */ 1 FROM {jobs} WHERE {id} = ??",
      {ids[calls++ % ids.size()], for_update(tables.sql, false)});
  };
  if (tables.sql.name() != "postgres")
    return in_savepoint(tables.database, lock);
  return tables.rows("SELECT current_setting('lock_timeout')")
    .and_then([&](const std::vector<row>& before) {
      const auto wait_for = [&tables](const std::string& time) {
        return tables.execute("SELECT set_config('lock_timeout', ?, true)",
                              {time});
      };
      return in_savepoint(tables.database, [&] {
        return wait_for("25").and_then(lock).and_then(
          [&] { return wait_for(text_at(before.front(), 0)); });
      });
    });
}

bool is_table_locked(const executor& tables) {
  const bool is_mysql = tables.sql.name() == "mysql";
  if (!is_mysql && tables.sql.name() != "postgres")
    return true;
  const auto locked = transact_without_waiting(
    tables.database, tables.sql, [&] {
      return tables.execute(is_mysql
                              ? "SELECT 1 FROM {jobs} WHERE 1 = 0 FOR UPDATE"
                              : "LOCK TABLE {jobs} IN ROW EXCLUSIVE MODE");
    });
  return !locked && locked.error().code() == errc::busy;
}

} // namespace inbox::store
