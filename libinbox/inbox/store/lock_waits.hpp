#pragma once

#include "inbox/store/executor.hpp"

namespace inbox::store {

/// Runs `work` in a transaction that fails with `errc::busy` as soon as it
/// meets a lock: after 5 ms on Postgres, at once on MariaDB, and after a second
/// on MySQL. SQLite has one lock for all writes, and waits for it as usual.
expected<void>
transact_without_waiting(connection& database, const dialect& sql,
                         const std::function<expected<void>()>& work);

/// After `errc::busy`: whether the lock is on the whole table, and not on a
/// row.
/// @pre no transaction is open.
bool is_table_locked(const executor& tables);

} // namespace inbox::store
