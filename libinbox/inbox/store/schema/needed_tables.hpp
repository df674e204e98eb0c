#pragma once

// What happens if a table of the library is missing. A service refuses to
// start, and any other statement fails with an error that names the command.

#include "inbox/store/executor.hpp"

namespace inbox::store {

/// Checks the library's tables and grants that a queue's features need, and
/// that no pause of it is unconverted. A queue without such features needs no
/// table.
/// @param tables has a queue.
/// @returns `errc::schema`, with the table and the command that repairs it.
expected<void> check_needed_tables(const executor& tables);

/// What to append to a database's message about a missing table. Empty unless
/// the message names a table that `migrate` creates beside the job table.
std::string_view migration_advice(std::string_view message) noexcept;

} // namespace inbox::store
