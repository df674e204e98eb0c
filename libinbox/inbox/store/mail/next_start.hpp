#pragma once

// A workflow that has never run, because its payload cannot be read, takes the
// `start` of a later message. Otherwise one bad `start` would block its key.

#include "inbox/store/executor.hpp"

namespace inbox::store {

/// Replaces such a job's payload with the oldest other `start` in its mailbox.
/// The old payload is set aside. @pre no transaction is open.
/// @returns whether the job has to run again.
expected<bool> take_next_start(const executor& tables, const value& id,
                               std::string_view unreadable);

} // namespace inbox::store
