#pragma once

// What becomes of a mailbox when its job ends.

#include "inbox/statements/trip.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::store {

/// Fails the requests that a job will not answer, except the unread ones that
/// its successor takes.
using request_ender = std::function<expected<void>(
  write_batch&, const settlement&, const std::string& run_id,
  const std::string& unique_key, bool has_successor)>;

/// Ends the mailboxes of jobs that are acknowledged or discarded, and locked.
///
/// The error of a discarded job gets the number of its unread messages.
/// @param hands_over for workflows that chose their end: if a message with a
///        start payload is unread, the next job of the key takes the mailbox.
expected<void> end_mailboxes(write_batch& batch,
                             std::span<settlement* const> ends, bool hands_over,
                             const request_ender& end_requests);

/// The keys and topics of a run's open requests, which have no topic, and of
/// its unread messages that have a key.
expected<std::vector<row>> read_requests(const executor& tables,
                                         std::string_view run_id,
                                         bool with_unread);
/// Forgets the keys of the open ones.
expected<void> close_requests(const executor& tables, std::string_view run_id);

/// Zero for a run without a mailbox, which needs no grant on inbox_messages.
expected<std::uint64_t> count_left_mail(const executor& tables,
                                        std::string_view run_id);

/// Deletes the messages of runs whose records still exist.
expected<void> delete_mailboxes(const executor& tables,
                                std::span<const value> run_ids);

} // namespace inbox::store
