#pragma once

// What becomes of a mailbox when its job ends.

#include "inbox/statements/trip.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::store {

/// Ends the mailboxes of jobs that are acknowledged or discarded, and locked.
///
/// Requests that no job will answer fail. The error of a discarded job gets the
/// number of its unread messages.
/// @param hands_over for workflows that chose their end: if a message with a
///        start payload is unread, the next job of the key takes the mailbox.
expected<void> end_mailboxes(write_batch& batch,
                             std::span<settlement* const> ends,
                             bool hands_over);

/// Zero for a run without a mailbox, even if inbox_messages does not exist.
expected<std::uint64_t> count_left_mail(const executor& tables,
                                        std::string_view run_id);

/// Deletes the messages of runs whose records still exist.
expected<void> delete_mailboxes(const executor& tables,
                                std::span<const value> run_ids);

} // namespace inbox::store
