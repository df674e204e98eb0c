#pragma once

// Claims and writes skip a job whose row is locked, so that it delays no other
// job. But busy senders may never leave a workflow's row free, and so a queue
// waits briefly for a lock now and then.

#include "inbox/table/subscription.hpp"

namespace inbox::sql {

enum class lock_waiter : std::uint8_t { claim, write };

/// Whether to wait this time. True four times a second at most, for each queue
/// and waiter in this process. Only claims of workflows wait. Any thread.
bool may_wait_for_lock(const subscription& queue, lock_waiter waiter);

/// The statement without any occurrence of the clause.
std::string without_clause(std::string text, std::string_view clause);

} // namespace inbox::sql
