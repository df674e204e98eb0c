#pragma once

#include "inbox/sql/examine.hpp"
#include "inbox/sql/inspect.hpp"

namespace inbox::mysql {

/// Reads what the server tells of one of a queue's tables: its columns, what
/// refers to its rows, and whether its engine has transactions. Changes
/// nothing.
/// @returns `errc::schema` when there is no such table, or none that the user
///          may see.
expected<table_facts> look_at(const sql::check_context& p,
                              const table_name& which);

} // namespace inbox::mysql
