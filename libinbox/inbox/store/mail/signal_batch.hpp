#pragma once

#include "inbox/store/executor.hpp"
#include "inbox/store/mail/batched_signal.hpp"

namespace inbox::store {

/// Sends in order, and skips locked jobs. Messages for a queue of the standard
/// table share their statements, and so do the workflows that they start.
/// @param waits for the lock of the job instead; only for a single signal.
/// @pre a transaction is open; unless it waits, of `transact_without_waiting`.
/// @returns the error of a shared statement; the caller has to roll back.
expected<void> send_signals(connection& database, const dialect& sql,
                            std::span<batched_signal> signals, time_point now,
                            bool waits = false);

/// Moves the mail that waits in `inbox.signals` for these receivers. If none
/// has any, this is one indexed check. @pre no transaction is open.
/// @param receivers each with a unique key, an id or both, and nothing else.
/// @returns for each, the time since which mail still waits for it, if any.
expected<std::vector<std::optional<time_point>>>
move_queued_mail(const executor& tables, std::span<const job_signal> receivers,
                 time_point now);

} // namespace inbox::store
