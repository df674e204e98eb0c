#pragma once

#include "inbox/store/mail/signal_statements.hpp"
#include "inbox/values/headers.hpp"

namespace inbox::store {

/// The signals that this thread sends in a step's transaction. They are written
/// when the step has returned, with all jobs locked in one order, so workflows
/// that send to each other cannot deadlock. Until then no receiver is locked.
class step_sends {
public:
  /// @param client the client library's object for the step's transaction.
  step_sends(const executor& tables, void* client);
  ~step_sends();
  step_sends(const step_sends&) = delete;
  step_sends& operator=(const step_sends&) = delete;

  /// Null unless the transaction is that of a step on this thread.
  static step_sends* of(const signal_transaction& transaction);

  /// Keeps a signal for an unfinished or dead job.
  /// @returns the result that it would have now.
  expected<signal_result> add(const signal_statements& tables,
                              const job_signal& signal, const value& job,
                              const std::string& run_id);

  /// Locks the step's own job and the receivers, and writes the signals.
  /// @param due gets the queues to wake after the commit.
  /// @returns `errc::conflict` if a signal is no longer accepted.
  expected<void> write(const value& own_job, time_point now,
                       std::vector<added_rows>& due);

private:
  struct kept_signal {
    subscription queue;
    job_signal signal;
    value job;
    header_map trace;
  };

  expected<void> drop_rolled_back(const signal_transaction& transaction);
  expected<void> lock_in_order(const value& own_job) const;

  executor tables_;
  void* client_;
  step_sends* outer_;
  /// The run id of a record that counts the signals until they are written. A
  /// rollback to a savepoint of the step takes the count back too.
  std::string counter_;
  std::vector<kept_signal> kept_;
};

} // namespace inbox::store
