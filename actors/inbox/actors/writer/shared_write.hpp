#pragma once

#include "inbox/actors/writer/job_writer.hpp"
#include "inbox/actors/writer/write_request.hpp"

namespace inbox::actors {

/// Writes the requests in one transaction that does not wait for locks, stores
/// their results in them, and wakes their queues.
std::optional<write_failure> write_together(connection& database,
                                            const job_writer& jobs,
                                            write_requests& requests);

/// Writes one request with as few statements as possible. A failure is final,
/// unless it is `errc::busy`.
/// @param lock_wait how long it waits for each lock.
std::optional<write_failure> write_alone(connection& database,
                                         const job_writer& jobs,
                                         write_request& request,
                                         duration lock_wait);

} // namespace inbox::actors
