#pragma once

#include "inbox/store/mail/signal_statements.hpp"

namespace inbox::store {

/// Adds a message for a job whose row is locked.
/// @returns `delivered` if the caller has to wake the job.
expected<signal_result> add_message(const signal_statements& tables,
                                    const std::string& run_id,
                                    const job_signal& message, time_point now);

/// Whether the run's mailbox has the message's key.
/// @returns `key_clash` if a typed actor has another unread message under it.
expected<bool> is_duplicate(const signal_statements& tables,
                            const argument& run_id, const job_signal& message);

} // namespace inbox::store
