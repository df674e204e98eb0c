#pragma once

#include "inbox/store/executor.hpp"

namespace inbox::store {

/// What a service checks of the library's tables before it serves a queue.
/// @returns `errc::schema`, with the table and the command that repairs it.
expected<void> check_needed_tables(const executor& tables);

} // namespace inbox::store
