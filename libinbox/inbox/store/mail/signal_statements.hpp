#pragma once

#include <functional>

#include "inbox/store/executor.hpp"
#include "inbox/workflow/job_signal.hpp"

namespace inbox {

/// An open transaction, of this library or of a client library.
struct signal_transaction {
  const dialect& sql;
  /// Runs a statement. @returns the cells of its rows, row after row.
  std::function<expected<std::vector<value>>(const std::string& text,
                                             std::span<const value> values)>
    run;
  /// Ends each query, where a plain one may read an old snapshot.
  std::string_view locking_clause{};
  /// With a locking clause: the variable with the connection's isolation level.
  std::string_view isolation{};
  /// Whether it runs on the connection of that `lent_client::native`. Empty
  /// where the locks of a step's signals cannot deadlock.
  std::function<bool(void* client)> belongs_to{};
  /// A condition that holds if each statement sees all earlier commits. Empty
  /// if the connection cannot tell.
  std::string_view sees_present = "1 = 1";
  connection* database = nullptr; ///< Null unless it is the library's own.

  [[nodiscard]] bool may_read_old_snapshot() const noexcept {
    return sees_present != "1 = 1";
  }
};

/// Runs statements of the store in a sender's transaction.
struct signal_statements {
  const signal_transaction& transaction;
  const subscription& queue;
  bool locks = true;

  /// Queries that lock no gap. They see the transaction's own writes, but maybe
  /// not those that others have committed since it began.
  [[nodiscard]] signal_statements snapshot() const {
    return {.transaction = transaction, .queue = queue, .locks = false};
  }

  [[nodiscard]] const dialect& sql() const noexcept { return transaction.sql; }
  expected<void> run(std::string_view text, store::arguments values) const;
  /// A later statement, or the commit, may return this one's error.
  [[nodiscard]] expected<void> run_pipelined(std::string_view text,
                                             store::arguments values) const;
  /// The cells of a query's rows. A number may come as text.
  expected<std::vector<value>> cells(std::string_view text,
                                     store::arguments values) const;
  /// The first value that a query returns, if any.
  expected<std::optional<value>> first_value(std::string_view text,
                                             store::arguments values) const;
  /// That value as text.
  expected<std::optional<std::string>> first(std::string_view text,
                                             store::arguments values) const;
};

/// `connection::execute` as a `signal_transaction`.
signal_transaction signals_on(connection& database, const dialect& sql);

std::vector<value> cells_of(const row_set& rows);

/// Refuses a signal that no job of the table can take.
expected<void> check_signal(const table& jobs, const job_signal& signal);

} // namespace inbox
