#pragma once

#include <functional>

#include "inbox/statements/driver.hpp"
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
};

/// Stores a signal, and makes its job due if it waits for that signal.
expected<signal_result> write_signal(const signal_transaction& transaction,
                                     const subscription& queue,
                                     const job_signal& signal, time_point now);

/// Stores a signal in a transaction of its own.
expected<signal_result> commit_signal(connection& database, const dialect& sql,
                                      const subscription& queue,
                                      const job_signal& signal, time_point now);

} // namespace inbox
