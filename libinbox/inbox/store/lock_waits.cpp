#include "inbox/store/lock_waits.hpp"

namespace inbox::store {

namespace {

constexpr std::string_view shorten_postgres_waits
  = "SET LOCAL lock_timeout = 5";

constexpr std::string_view shorten_mysql_waits
  = "SET @inbox_row_wait = @@innodb_lock_wait_timeout, "
    "@inbox_table_wait = @@lock_wait_timeout, "
    "innodb_lock_wait_timeout = IF(VERSION() LIKE '%MariaDB%', 0, 1), "
    "lock_wait_timeout = IF(VERSION() LIKE '%MariaDB%', 0, 1)";

constexpr std::string_view restore_mysql_waits
  = "SET innodb_lock_wait_timeout = CAST(@inbox_row_wait AS UNSIGNED), "
    "lock_wait_timeout = CAST(@inbox_table_wait AS UNSIGNED)";

} // namespace

expected<void>
transact_without_waiting(connection& database, const dialect& sql,
                         const std::function<expected<void>()>& work) {
  const bool is_mysql = sql.name() == "mysql";
  if (!is_mysql && sql.name() != "postgres")
    return transact(database, work);
  bool needs_restoring = false;
  auto done = transact(database, [&] {
    return database
      .execute(is_mysql ? shorten_mysql_waits : shorten_postgres_waits, {})
      .and_then([&](const execution&) {
        needs_restoring = is_mysql;
        return work();
      });
  });
  if (needs_restoring && !database.execute(restore_mysql_waits, {}))
    database.interrupt(); // other borrowers must not inherit the short waits
  return done;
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
