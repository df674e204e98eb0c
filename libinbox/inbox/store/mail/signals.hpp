#pragma once

#include <set>

#include "inbox/store/mail/signal_statements.hpp"

namespace inbox {

/// The queues to which `write_signal` may add work.
std::set<std::string> groups_of_signal(const subscription& queue,
                                       const job_signal& signal);

/// Stores a signal or a message in the caller's transaction, and makes its job
/// due if it waits for it.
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
