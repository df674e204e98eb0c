#pragma once

#include "inbox/actors/service/job_writer.hpp"
#include "inbox/actors/service/write_request.hpp"

namespace inbox::actors {

/// Writes the requests in one transaction that does not wait for locks, stores
/// their results in them, and wakes their queues.
std::optional<write_failure> write_together(connection& database,
                                            const job_writer& jobs,
                                            write_requests& requests);

/// Writes one request as the blocking calls of a service do. A failure is
/// final.
std::optional<write_failure> write_alone(connection& database,
                                         const job_writer& jobs,
                                         write_request& request);

} // namespace inbox::actors
