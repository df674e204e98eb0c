#pragma once

#include "inbox/store/signals.hpp"
#include "inbox/values/headers.hpp"

namespace inbox::store {

/// A signal or a message in a batch, with the place for its result.
struct batched_signal {
  const subscription* queue = nullptr;
  const job_signal* signal = nullptr;
  header_map trace{}; ///< the sender's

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

/// Stores the result in jobs of `signals_queue`, so that each is sent once.
/// @returns `errc::interrupted` if one of them has a result already.
expected<void> mark_routed(const executor& tables, std::span<const value> ids,
                           signal_result result);

} // namespace inbox::store
