#pragma once

#include "inbox/store/executor.hpp"

namespace inbox::store {

/// How long a statement that serves several jobs waits for a lock. Most locks
/// of the library's own transactions end sooner.
inline constexpr duration brief_lock_wait = 25ms;

/// Applies `connection::limit_lock_waits` while it exists.
class lock_wait_limit {
public:
  lock_wait_limit(connection& database, std::optional<duration> limit)
    : database_{database} {
    database_.limit_lock_waits(limit);
  }
  /// The limit that the trip asks for.
  lock_wait_limit(connection& database, const trip& request)
    : lock_wait_limit{database, request.locks == lock_rule::wait
                                  ? std::nullopt
                                  : std::optional{request.lock_wait.value_or(
                                    brief_lock_wait)}} {}
  ~lock_wait_limit() { database_.limit_lock_waits(std::nullopt); }
  lock_wait_limit(const lock_wait_limit&) = delete;
  lock_wait_limit& operator=(const lock_wait_limit&) = delete;

private:
  connection& database_;
};

/// Runs `work` in a transaction that fails with `errc::busy` as soon as it
/// meets a lock: after 5 ms on Postgres, and at once on MariaDB. On MySQL, an
/// INSERT or UPDATE waits for a second.
/// @param wait a longer time to wait for each lock, up to the connection's
/// limit.
expected<void>
transact_without_waiting(connection& database,
                         const std::function<expected<void>()>& work,
                         duration wait = {});

/// Undoes the statements of `work` if it fails, as when it meets a lock.
/// @returns that failure, if any; an error if the transaction cannot go on.
expected<std::optional<failure>>
in_savepoint(connection& database, const std::function<expected<void>()>& work);

/// Runs writes that a job can do without. A refusal undoes them and is
/// returned. An error that may pass, such as a lock, fails the transaction.
[[nodiscard]] expected<std::optional<failure>>
write_optional(connection& database,
               const std::function<expected<void>()>& work);

/// Ends a SELECT that locks jobs. It writes no new version of their rows.
sql::fragment for_update(const dialect& sql, bool skips_locked);

/// Begins such a SELECT in `transact_without_waiting`. MariaDB's SKIP LOCKED
/// ends the transaction if lock waits are turned off.
sql::fragment allow_skip_locked(const dialect& sql);

/// Follows a table's name. MySQL would scan a small table, and meet other
/// locks.
sql::fragment by_primary_key(const dialect& sql);

/// Waits up to 25 ms for a job's row. A row that senders pass from one to the
/// next is never free, and is won only by waiting.
/// @param ids It takes one of them, and another at the next call.
/// @returns whether the open transaction has the lock now.
expected<bool> lock_briefly(const executor& tables, std::span<const value> ids);

/// Waits until no lock on the whole table keeps writers out.
/// @param wait without one, up to the connection's limit.
/// @pre no transaction is open.
[[nodiscard]] expected<void> wait_for_table(const executor& tables,
                                            std::optional<duration> wait);

/// After `errc::busy`: whether the lock is on the whole table, and not on a
/// row.
/// @pre no transaction is open.
bool is_table_locked(const executor& tables);

} // namespace inbox::store
