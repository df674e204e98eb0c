#pragma once

#include "inbox/commit/job_writes.hpp"
#include "inbox/delivery/delivery.hpp"

namespace inbox {

/// For a job of `inbox.signals` that has failed to deliver a message to a typed
/// actor. If the job becomes a dead letter, the write tells the sending actor,
/// or fails the request. @returns null if there is no sender to tell.
shared_write undelivered_write(const delivery& request, const failure& why);

/// For mail whose receiver has ended. If it is a `failed_message`, no sender
/// has learned of that failure, so the failed message is set aside as any
/// other.
/// @param job_id of the job that has sent the notice.
expected<void> keep_unreported(const store::executor& tables,
                               const job_signal& notice,
                               std::string_view job_id, time_point now);

} // namespace inbox
