#pragma once

#include "inbox/store/mail/mail_order.hpp"
#include "inbox/store/mail/signal_statements.hpp"
#include "inbox/values/headers.hpp"

namespace inbox::store {

/// A job of `signals_queue`.
struct routed_job {
  mail_place place{};
  std::optional<std::string> partition_key{};
  bool has_failed = false; ///< It may have been a dead letter.
};

/// A signal or a message in a batch, with the place for its result.
struct batched_signal {
  const subscription* queue = nullptr;
  const job_signal* signal = nullptr;
  header_map trace{}; ///< the sender's
  /// The job that has brought it. A router also moves the mail behind that job.
  std::optional<routed_job> request{};
  bool goes_alone = false; ///< No other mail is moved with it.
  /// Nothing is sent but the mail that waits for this address.
  bool only_moves = false;
  bool is_moved = false; ///< see `mail_mover`
  /// Another transaction has delivered that job, and stored its result.
  bool was_routed = false;

  /// After an error nothing of this signal is written. `errc::busy` means that
  /// its job is locked; the later signals for that job then have it too.
  expected<signal_result> result{};
  std::optional<time_point> held_since{}; ///< see `mail_order`
  value job{};                            ///< the receiver's id, if it is known
  /// The job is due, so its queue has to be woken after the commit. A claim may
  /// have skipped the job while this transaction had locked it.
  bool wakes = false;

  [[nodiscard]] bool is_skipped() const {
    return !result && result.error().code() == errc::busy;
  }

  [[nodiscard]] time_point sent_at(time_point now) const {
    return request ? request->place.time : now;
  }
};

} // namespace inbox::store
