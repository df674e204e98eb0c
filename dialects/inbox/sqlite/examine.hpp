#pragma once

#include "inbox/sql/examine.hpp"
#include "inbox/sql/inspect.hpp"

namespace inbox::sqlite {

/// Reads what SQLite tells of one of a queue's tables: its columns, by their
/// declaration and by what the newest rows hold, and what refers to its rows.
/// Changes nothing.
/// @returns `errc::schema` when there is no such table.
expected<table_facts> look_at(const sql::check_context& p,
                              const table_name& which);

} // namespace inbox::sqlite
