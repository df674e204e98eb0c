#pragma once

#include "inbox/admin/call.hpp"

namespace inbox {

/// The doctor's check of the oldest jobs that wait without a time-out. A wait
/// that nothing can end is a fault, and a long wait for a signal is advice.
/// Reports nothing about what it cannot read.
void find_stuck_waits(const detail::admin_call& call, findings& into);

} // namespace inbox
