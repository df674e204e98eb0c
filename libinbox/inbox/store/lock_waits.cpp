#include "inbox/store/lock_waits.hpp"

#include <atomic>

#include "inbox/statements/conditions.hpp"

namespace inbox::store {

expected<void>
transact_without_waiting(connection& database,
                         const std::function<expected<void>()>& work,
                         duration wait) {
  const lock_wait_limit limit{database, wait};
  return transact_pipelined(database, work);
}

expected<std::optional<failure>>
in_savepoint(connection& database,
             const std::function<expected<void>()>& work) {
  const auto done = database.execute("SAVEPOINT inbox_part", {})
                      .and_then([&work](const execution&) { return work(); });
  if (!done
      && (done.error().code() == errc::conflict
          || !database.execute("ROLLBACK TO SAVEPOINT inbox_part", {})))
    return std::unexpected(done.error());
  return database.execute("RELEASE SAVEPOINT inbox_part", {})
    .transform([&done](const execution&) {
      return done ? std::nullopt : std::optional{done.error()};
    });
}

expected<std::optional<failure>>
write_optional(connection& database,
               const std::function<expected<void>()>& work) {
  auto undone = in_savepoint(database, work);
  if (undone && *undone && (*undone)->is_retryable())
    return std::unexpected(std::move(**undone));
  return undone;
}

sql::fragment for_update(const dialect& sql, bool skips_locked) {
  const std::string lock{traits_of(sql).row_lock};
  return sql::literal(skips_locked && !lock.empty() ? lock + " SKIP LOCKED"
                                                    : lock);
}

sql::fragment allow_skip_locked(const dialect& sql) {
  return sql::literal(std::string{traits_of(sql).skip_locked_prefix});
}

sql::fragment by_primary_key(const dialect& sql) {
  return sql::literal(traits_of(sql).has_index_hints ? " FORCE INDEX (PRIMARY)"
                                                     : "");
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
  const auto is_won = [](const std::optional<failure>& why) { return !why; };
  if (tables.sql.name() != "postgres")
    return in_savepoint(tables.database, lock).transform(is_won);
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
    })
    .transform(is_won);
}

expected<void> wait_for_table(const executor& tables,
                              std::optional<duration> wait) {
  const auto lock = [&]() -> expected<void> {
    if (!tables.traits().has_row_locks())
      return {}; // The transaction has the lock.
    return tables.execute(tables.sql.name() == "mysql"
                            ? "SELECT 1 FROM {jobs} WHERE 1 = 0 FOR UPDATE"
                            : "LOCK TABLE {jobs} IN ROW EXCLUSIVE MODE");
  };
  const lock_wait_limit limit{tables.database, wait};
  auto locked = transact_pipelined(tables.database, lock);
  // Other errors say nothing of a lock. A grant for some columns causes one.
  const bool has_waited = !locked
                          && (locked.error().code() == errc::busy
                              || locked.error().code() == errc::timed_out);
  return has_waited ? locked : expected<void>{};
}

bool is_table_locked(const executor& tables) {
  if (!tables.traits().has_row_locks())
    return true;
  const auto locked = wait_for_table(tables, duration::zero());
  return !locked && locked.error().code() == errc::busy;
}

} // namespace inbox::store
