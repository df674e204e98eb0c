#pragma once

#include "inbox/sql/examine.hpp"
#include "inbox/sql/inspect.hpp"

namespace inbox::postgres {

/// Judges how full the server's queue of announcements is. It empties as long
/// as those who listen keep up. Once it is full, commits that announce fail
/// (B43).
finding check_announcements(int percent);

/// Reads what the server tells of one of a queue's tables: its columns, and
/// whether missing rights, row security, a publication or a foreign key stand
/// in the queue's way. Changes nothing.
/// @returns `errc::schema` when there is no such table.
expected<table_facts> look_at(const sql::check_context& p,
                              const table_name& which);

/// Judges the row security of the library's other tables, such as
/// `inbox_control`, in the schema of the queue's table.
[[nodiscard]] findings check_side_tables(const sql::check_context& p);

/// See `online_changes::schema_version`. Takes no lock on the table.
expected<std::string> read_schema_version(inbox::connection& on,
                                          const table_name& which);

} // namespace inbox::postgres
