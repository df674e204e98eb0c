#pragma once

#include "inbox/store/signals.hpp"

namespace inbox::store {

/// Adds a message for a job whose row is locked.
/// @returns `delivered` if the caller has to wake the job.
expected<signal_result> add_message(const signal_statements& tables,
                                    const std::string& run_id,
                                    const job_signal& message, time_point now);

} // namespace inbox::store
