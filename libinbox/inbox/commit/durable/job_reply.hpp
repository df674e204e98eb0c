#pragma once

#include "inbox/commit/job_writes.hpp"
#include "inbox/delivery/delivery.hpp"

namespace inbox {

/// Sends the result or the final error of a job to the actor that has asked it.
/// @param result of an ack, or why that cannot be stored.
/// @returns null if the job has no valid `store::reply_header`.
shared_write job_reply_write(const delivery& job, expected<std::string> result);

} // namespace inbox
