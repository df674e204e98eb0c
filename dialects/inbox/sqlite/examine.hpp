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

/// How SQLite tells the state of a queue's rows. It goes by the date functions,
/// and so is right for every form of time. Both arguments outlive the answer.
sql::inspection inspect(const inbox::dialect& speaks, const subscription& s);

/// SQLite compares times of any form only as Julian days, and has no DEFAULT in
/// an UPDATE.
inline constexpr sql::record_style record_spelling{"julianday($)", "NULL"};

} // namespace inbox::sqlite
