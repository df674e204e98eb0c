#pragma once

#include "inbox/store/mail/signals.hpp"

namespace inbox::store {

/// Adds a message for a job whose row is locked.
/// @returns `delivered` if the caller has to wake the job.
expected<signal_result> add_message(const signal_statements& tables,
                                    const std::string& run_id,
                                    const job_signal& message, time_point now);

/// The result of a message whose key the mailbox has already: `duplicate`, or
/// `key_clash` if a typed actor has another unread message under it.
expected<signal_result> judge_duplicate(const signal_statements& tables,
                                        const std::string& run_id,
                                        const job_signal& message);

} // namespace inbox::store
