#pragma once

#include <functional>
#include <set>

#include "inbox/statements/driver.hpp"
#include "inbox/store/executor.hpp"
#include "inbox/workflow/job_signal.hpp"

namespace inbox {

/// An open transaction, of this library or of a client library.
struct signal_transaction {
  const dialect& sql;
  /// Runs a statement. @returns the first value of each row that it returns.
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
  /// The sender has moved the receiver's earlier mail already.
  bool has_mail_order = false;
};

/// Runs statements of the store in a sender's transaction.
struct signal_statements {
  const signal_transaction& transaction;
  const subscription& queue;
  bool locks = true;

  /// Queries that lock no gap. They see the transaction's own writes, but maybe
  /// not those that others have committed since it began.
  signal_statements snapshot() const {
    return {.transaction = transaction, .queue = queue, .locks = false};
  }

  const dialect& sql() const noexcept { return transaction.sql; }
  expected<void> run(std::string_view text, store::arguments values) const;
  /// The first value that a query returns, if any.
  expected<std::optional<value>> first_value(std::string_view text,
                                             store::arguments values) const;
  /// That value as text.
  expected<std::optional<std::string>> first(std::string_view text,
                                             store::arguments values) const;
};

/// `connection::execute` as a `signal_transaction`.
signal_transaction signals_on(connection& database, const dialect& sql);

/// Refuses a signal that no job of the table can take.
expected<void> check_signal(const table& jobs, const job_signal& signal);

/// The result that a signal, and not a message, would have for that run.
expected<signal_result> preview_signal(const signal_statements& tables,
                                       const job_signal& signal,
                                       const std::string& run_id);

/// The queues to which `write_signal` may add work.
std::set<std::string> groups_of_signal(const subscription& queue,
                                       const job_signal& signal);

/// Stores a signal or a message, and makes its job due if it waits for it. A
/// typed actor's message goes to `inbox.signals` if it would overtake mail
/// there, or wait for a lock that its result does not need.
expected<signal_result> write_signal(const signal_transaction& transaction,
                                     const subscription& queue,
                                     const job_signal& signal, time_point now);

/// Stores a signal in a transaction of its own.
/// @param wake is called after the commit, if the job is due.
/// @param timeout the caller's; it bounds the wait for the job's lock.
expected<signal_result> commit_signal(connection& database, const dialect& sql,
                                      const subscription& queue,
                                      const job_signal& signal, time_point now,
                                      const std::function<void()>& wake = {},
                                      duration timeout = duration::max());

} // namespace inbox
