#pragma once

#include "inbox/commit/job_writes.hpp"
#include "inbox/delivery/delivery.hpp"

namespace inbox {

/// For a job of `inbox.signals` that has failed to deliver a message to a typed
/// actor. If the job becomes a dead letter, the write tells the sending actor,
/// or fails the request. @returns null if there is no sender to tell.
shared_write undelivered_write(const delivery& request, const failure& why);

} // namespace inbox
