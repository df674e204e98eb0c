#pragma once

#include <functional>
#include <string_view>

#include "inbox/statements/driver.hpp"

namespace inbox::sql {

// Trips of queues whose handlers write in the transaction that ends their row
// (C-200). Such a queue claims one row at a time.

/// What a handler wrote is undone back to this point. In the row lock form the
/// transaction that it writes in is the one that holds its row.
inline constexpr std::string_view before_handler = "SAVEPOINT inbox_handler";

/// Keeps what the handler wrote when it acknowledges its row, and undoes it at
/// every other end. It is refused when the handler has ended the transaction.
constexpr std::string_view after_handler(event what) noexcept {
  return what == event::ack ? "RELEASE SAVEPOINT inbox_handler"
                            : "ROLLBACK TO SAVEPOINT inbox_handler";
}

/// What each database does in its own way.
struct lent_steps {
  /// Runs a trip as the table's form does it.
  std::function<trip_result(const trip&)> by_form;
  /// Begins a transaction as the table describes it.
  std::function<expected<void>()> begin;
  /// Writes an event of a row in the open transaction.
  /// @returns whether the row was still held.
  std::function<expected<bool>(const settlement&)> write;
  /// Whether `event::held` locks its row. Then nobody else takes it while the
  /// transaction is open, even when its lease has ended.
  bool locks_rows = true;
  /// Reads the rows that a claim function took, in the open transaction.
  std::function<expected<claimed_rows>(claimed_rows)> fetch{};
  time_point now{}; ///< the instant that functions get

  // Where statements can share a round trip. Either may be empty.

  /// `begin`, and then `write`.
  std::function<expected<bool>(const settlement&)> begin_and_write{};
  /// Commits the open transaction, and then runs a trip that only claims.
  /// @returns the commit's error, after which nothing was claimed.
  std::function<expected<trip_result>(const trip&)> commit_and_claim{};
};

/// Runs a custom statement or function that ends a job, in the open
/// transaction. Both leave the lease in the row, so it is cleared afterwards.
expected<void> settle_custom(connection& database, const statement_set& set,
                             const lent_steps& steps, settlement job);

/// Runs a trip of the lease or the advisory form. The row is held by its claim,
/// which is committed, and the handler has a transaction of its own beside it.
///
/// An acknowledgement that is refused is answered as `settled::how::held`: what
/// the handler wrote is undone, nothing was claimed, and the row is to be
/// settled in another way.
trip_result run_lent(connection& on, const trip& request,
                     const lent_steps& how);

/// Whether a queue's trips are of that kind, or functions end its rows. In the
/// row lock form the trip of the form itself sees to the handler's writes.
inline bool lends(const statement_set& set) noexcept {
  return set.has_calls()
         || (set.of().transactional
             && set.description().kind() != form::row_lock);
}

/// Runs a trip for which the session is lent, in either way.
trip_result run_lending(connection& on, const trip& request,
                        const lent_steps& how);

} // namespace inbox::sql
