#pragma once

#include "inbox/sqlite/enqueue.hpp"
#include "inbox/workflow/job_signal.hpp"

namespace inbox {

namespace sqlite {

/// Sends a signal with the connection's transaction, or at once without one;
/// see `inbox::send_signal`.
expected<signal_result> send_signal(SQLite::Database& transaction,
                                    const subscription& queue,
                                    const job_signal& signal,
                                    time_point now = host_now());

} // namespace sqlite

/// Signals commit with the client library's transaction.
template <>
struct signal_target<SQLite::Database> {
  /// Calls `sqlite::send_signal`.
  static expected<signal_result> send(SQLite::Database& transaction,
                                      const subscription& queue,
                                      const job_signal& signal) {
    return sqlite::send_signal(transaction, queue, signal);
  }
};

} // namespace inbox
