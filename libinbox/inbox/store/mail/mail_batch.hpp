#pragma once

#include "inbox/store/mail/batched_signal.hpp"
#include "inbox/store/mail/signal_receivers.hpp"
#include "inbox/store/mail/signal_statements.hpp"

namespace inbox::store {

/// Each receiver's messages, in order.
using mail_by_receiver
  = std::map<signal_receiver*, std::vector<batched_signal*>>;

/// Stores the messages, sets their results, and makes the jobs due that wait
/// for them. @pre the jobs are locked, and lie in a standard table.
expected<void> add_messages(const executor& tables,
                            const mail_by_receiver& mail, time_point now);

/// Does that on a database with `has_writable_ctes`, in any transaction.
expected<void> add_in_one_statement(const signal_statements& tables,
                                    const mail_by_receiver& mail,
                                    time_point now);

} // namespace inbox::store
