#pragma once

#include "inbox/store/executor.hpp"

namespace inbox::store {

/// Runs `work` in a transaction that fails with `errc::busy` as soon as it
/// meets a lock: after 5 ms on Postgres, at once on MariaDB, and after a second
/// on MySQL. SQLite has one lock for all writes, and waits for it as usual.
/// @param wait a longer time to wait for each lock, up to the connection's
/// limit.
expected<void>
transact_without_waiting(connection& database, const dialect& sql,
                         const std::function<expected<void>()>& work,
                         std::chrono::seconds wait = {});

/// Undoes the statements of `work` if it fails, as when it meets a lock.
/// @returns whether they were kept; an error if the transaction cannot go on.
expected<bool> in_savepoint(connection& database,
                            const std::function<expected<void>()>& work);

/// Ends a SELECT that locks jobs. It writes no new version of their rows.
sql::fragment for_update(const dialect& sql, bool skips_locked);

/// Follows a table's name. MySQL would scan a small table, and meet other
/// locks.
sql::fragment by_primary_key(const dialect& sql);

/// Waits up to 25 ms for a job's row. A row that senders pass from one to the
/// next is never free, and is won only by waiting.
/// @param ids It takes one of them, and another at the next call.
/// @returns whether the open transaction has the lock now.
expected<bool> lock_briefly(const executor& tables, std::span<const value> ids);

/// After `errc::busy`: whether the lock is on the whole table, and not on a
/// row.
/// @pre no transaction is open.
bool is_table_locked(const executor& tables);

} // namespace inbox::store
