#pragma once

#include "inbox/store/mail/signals.hpp"
#include "inbox/values/headers.hpp"

namespace inbox::store {

/// A job of `signals_queue`.
struct routed_job {
  std::int64_t id = 0;
  std::optional<std::string> partition_key{};
};

/// A signal or a message in a batch, with the place for its result.
struct batched_signal {
  const subscription* queue = nullptr;
  const job_signal* signal = nullptr;
  header_map trace{}; ///< the sender's
  /// The job that a router has claimed for it. With this, the router also moves
  /// the messages behind that job.
  std::optional<routed_job> request{};
  bool goes_alone = false;       ///< No other mail is moved with it.
  bool moves_large_mail = false; ///< and then only a few messages
  bool is_moved = false;         ///< see `earlier_mail`
  /// Another transaction has delivered that job, and stored its result.
  bool was_routed = false;

  /// After an error nothing of this signal is written. `errc::busy` means that
  /// its job is locked; the later signals for that job then have it too.
  expected<signal_result> result{};
  value job{}; ///< the receiver's id, if it is known
  /// The job is due, so its queue has to be woken after the commit. A claim may
  /// have skipped the job while this transaction had locked it.
  bool wakes = false;

  bool is_skipped() const {
    return !result && result.error().code() == errc::busy;
  }
};

/// Sends in order, and skips locked jobs. Messages for a queue of the standard
/// table share their statements, and so do the workflows that they start.
/// @pre it runs within `transact_without_waiting`.
/// @returns the error of a shared statement; the caller has to roll back.
expected<void> send_signals(connection& database, const dialect& sql,
                            std::span<batched_signal> signals, time_point now);

/// Sends one signal in the open transaction, and waits for its job's lock.
expected<void> send_waiting(connection& database, const dialect& sql,
                            batched_signal& signal, time_point now);

} // namespace inbox::store
