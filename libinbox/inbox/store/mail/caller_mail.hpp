#pragma once

#include "inbox/store/mail/one_signal.hpp"

namespace inbox::store {

/// Sends in an application's transaction, which moves no other mail. So a typed
/// actor's message takes `inbox.signals` where it could overtake any, or would
/// wait for a lock that its result does not need. On a server, that message
/// takes three statements at most.
expected<signal_result> send_as_caller(const signal_statements& tables,
                                       const job_signal& signal, time_point now,
                                       const signal_keeper& keep);

} // namespace inbox::store
