#pragma once

// The only code that adds messages to a mailbox.

#include "inbox/store/mail/batched_signal.hpp"
#include "inbox/store/mail/signal_receivers.hpp"
#include "inbox/store/mail/signal_statements.hpp"

namespace inbox::store {

/// Each receiver's messages, in order.
using mail_by_receiver
  = std::map<signal_receiver*, std::vector<batched_signal*>>;

/// Stores the messages, sets their results, and makes the jobs due that wait
/// for them. @pre the jobs are locked. In a transaction that may read an old
/// snapshot, so are their mailbox records.
/// @returns no error of a write that is pipelined; a later statement does.
[[nodiscard]] expected<void> add_messages(const signal_statements& tables,
                                          const mail_by_receiver& mail,
                                          time_point now);

/// Does that for one message, with this thread's trace.
[[nodiscard]] expected<signal_result>
add_message(const signal_statements& tables, signal_receiver job,
            const job_signal& message, time_point now);

/// Writes nothing. @returns `duplicate` if the run's mailbox has the message's
/// key, and otherwise `stored`; `key_clash` if a typed actor has another unread
/// message under it.
[[nodiscard]] expected<signal_result>
look_for_key(const signal_statements& tables, const argument& run_id,
             const job_signal& message);

/// A workflow keeps its own trace. One without continues in its sender's.
[[nodiscard]] expected<void> pass_trace(const signal_statements& tables,
                                        const value& job,
                                        const header_map& trace);

} // namespace inbox::store
