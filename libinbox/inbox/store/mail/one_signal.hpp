#pragma once

// Writes one signal or message to its job, in any table and at any isolation
// level. The caller has chosen this way.

#include "inbox/store/mail/signal_statements.hpp"

namespace inbox::store {

/// Finds a record that the workflow has written, and no sender.
inline constexpr std::string_view find_own_record
  = "SELECT 1 FROM {inbox_steps} WHERE run_id = ? AND kind <> 'mailbox' "
    "AND (kind <> 'signal' OR position > 0) LIMIT 1";

/// Takes a signal for an unfinished or dead job, in place of the database.
using signal_keeper = std::function<expected<signal_result>(
  const value& job, const std::string& run_id)>;

/// Locks or starts the job, and makes it due if it waits for the signal.
/// @param keep if it is set, nothing is locked.
expected<signal_result> write_to_job(const signal_statements& tables,
                                     const job_signal& signal, time_point now,
                                     const signal_keeper& keep = {});

/// The result that a signal, and not a message, would have for that run.
expected<signal_result> preview_signal(const signal_statements& tables,
                                       const job_signal& signal,
                                       const std::string& run_id);

} // namespace inbox::store
