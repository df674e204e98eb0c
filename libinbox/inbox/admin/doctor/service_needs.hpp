#pragma once

// The doctor's checks of what a service needs besides a sound table.

#include "inbox/statements/finding.hpp"
#include "inbox/store/executor.hpp"

namespace inbox {

/// Finds a read-only database. The connection may be closed after a finding.
std::optional<finding> find_read_only(const store::executor& tables);

/// Checks the locks and privileges that the queue's settings need.
/// @param link an open connection of `source`.
findings check_service_needs(connection& link, const database& source,
                             const subscription& queue);

} // namespace inbox
