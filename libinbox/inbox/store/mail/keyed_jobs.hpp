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

/// No message starts a job beside a dead one, so that is the last of its key,
/// unless the application has enqueued the key again. A search for it may
/// therefore skip a key's other finished jobs, once there are more than these.
inline constexpr std::size_t last_jobs_of_key = 64;

/// On Postgres, a further condition for that search in the standard table. It
/// begins with AND.
[[nodiscard]] sql::fragment skip_long_history(const subscription& queue,
                                              sql::fragment key);

/// On the other databases, the order that an index gives a key's finished jobs,
/// the last one first.
[[nodiscard]] const char* key_history_order(const dialect& sql);

} // namespace inbox::store
