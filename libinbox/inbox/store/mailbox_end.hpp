#pragma once

// What becomes of a mailbox when its job ends.

#include "inbox/statements/trip.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::store {

/// Ends the mailboxes of jobs that are acknowledged or discarded, and locked.
///
/// If an acknowledged job leaves a message with a start payload unread, the
/// next job of its unique key takes the mailbox. A discarded job has no
/// successor, which would lack its state; its error gets the number of unread
/// messages. Requests that no job will answer fail.
expected<void> end_mailboxes(write_batch& batch,
                             std::span<settlement* const> ends);

/// Zero for a run without a mailbox, even if inbox_messages does not exist.
expected<std::uint64_t> count_left_mail(const executor& tables,
                                        std::string_view run_id);

/// Deletes the messages of runs whose records still exist.
expected<void> delete_mailboxes(const executor& tables,
                                std::span<const value> run_ids);

} // namespace inbox::store
