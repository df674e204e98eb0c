#pragma once

#include <concepts>

#include <pqxx/transaction_base>

#include "inbox/postgres/enqueue.hpp"
#include "inbox/workflow/job_signal.hpp"

namespace inbox {

namespace postgres {

/// Sends a signal with the transaction; see `inbox::send_signal`.
/// @returns `errc::invalid_setting` for a `pqxx::nontransaction`.
expected<signal_result> send_signal(pqxx::transaction_base& transaction,
                                    const subscription& queue,
                                    const job_signal& signal,
                                    time_point now = host_now());

} // namespace postgres

/// Signals commit with the client library's transaction.
template <std::derived_from<pqxx::transaction_base> Transaction>
struct signal_target<Transaction> {
  /// Calls `postgres::send_signal`.
  static expected<signal_result> send(pqxx::transaction_base& transaction,
                                      const subscription& queue,
                                      const job_signal& signal) {
    return postgres::send_signal(transaction, queue, signal);
  }
};

} // namespace inbox
