#pragma once

#include "inbox/statements/driver.hpp"
#include "inbox/statements/mending.hpp"

namespace inbox {

/// Finds out what rows take along to another table: what has the same role
/// there, and else the same name. Group, attempt and lease begin anew, and a
/// table that counts its rows gives them a number of its own, unless they are
/// its own dead letters.
/// @returns the columns whose values have no place there, or `errc::schema`,
///          naming the column, where one has to be filled or the payload would
///          be lost.
expected<std::vector<std::string>> copy_columns(connection& on, mending& what);

} // namespace inbox
