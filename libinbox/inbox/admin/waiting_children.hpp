#pragma once

#include <stop_token>

#include "inbox/workflow/children.hpp"

namespace inbox {

/// Cancels those of the children that wait in a standard table and have no
/// children themselves, many in each transaction. It stops at the first error,
/// and leaves all others to be cancelled one by one.
/// @pre the table of `batch.queue` is a standard table, and no transaction is
///      open.
void cancel_waiting_children(write_batch& batch,
                             std::span<const child_status> children,
                             const std::stop_token& stop);

} // namespace inbox
