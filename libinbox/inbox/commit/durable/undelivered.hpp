#pragma once

#include "inbox/commit/job_writes.hpp"

namespace inbox {

/// For a job of `inbox.signals` that is cancelled or becomes a dead letter. If
/// it has a message for a typed actor, the write tells the sending actor, or
/// fails the request.
shared_write undelivered_write();

} // namespace inbox
