#pragma once

#include "inbox/store/mail/signal_statements.hpp"

namespace inbox::store {

/// The job that a signal with a key is for.
struct keyed_job {
  value id;
  bool is_new
    = false; ///< The signal has started it, unless another sender was first.
  /// No job was started, because an ended one has answered this request.
  bool was_answered = false;
};

/// Finds the unfinished job with the signal's key. Without one it adds the
/// signal's `start`, or else finds the newest finished job. It locks nothing.
/// @returns `errc::no_such_job`.
expected<keyed_job> find_keyed_job(const signal_statements& tables,
                                   const job_signal& signal, time_point now);

} // namespace inbox::store
