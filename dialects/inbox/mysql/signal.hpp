#pragma once

#include "inbox/mysql/enqueue.hpp"
#include "inbox/workflow/job_signal.hpp"

namespace inbox {

namespace mysql {

/// Sends a signal with the connection's transaction; see `inbox::send_signal`.
/// @returns `errc::statement` if no transaction is open.
expected<signal_result> send_signal(::sql::Connection& transaction,
                                    const subscription& queue,
                                    const job_signal& signal,
                                    time_point now = host_now());

} // namespace mysql

/// Signals commit with the client library's transaction.
template <>
struct signal_target<::sql::Connection> {
  /// Calls `mysql::send_signal`.
  static expected<signal_result> send(::sql::Connection& transaction,
                                      const subscription& queue,
                                      const job_signal& signal) {
    return mysql::send_signal(transaction, queue, signal);
  }
};

} // namespace inbox
