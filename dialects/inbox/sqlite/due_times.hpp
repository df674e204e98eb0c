#pragma once

#include "inbox/sql/claims.hpp"

namespace inbox::sqlite {

// How SQLite compares and orders times. It has no type for them, and a column
// holds what its producers wrote. Every form that the date functions read
// counts at its true instant. For this library's own use.

/// The instant in the column has come. A value that the date functions do not
/// read never comes.
sql::fragment has_come(const table_column& c);

/// No lease holds the row, or it has ended. A lease may also be Unix time. A
/// value that is no time is no lease.
sql::fragment is_free(const table& t);

// All functions below need a table with due times.

sql::fragment has_no_due_time(const table& t);

/// The row has no due time, or it has come. No index bounds this condition.
sql::fragment is_due(const table& t);

/// The row's time has come, and its text does not come after that of now. This
/// finds all times that are written as SQLite writes them, in the order of an
/// index.
/// @param begin at a mark, rows whose text comes before it are left out.
sql::fragment is_due_by_text(const table& t, sql::from begin);

/// Selects the other due rows. Their text does not sort by their instant, as in
/// "2026-01-02T03:04" or east of Greenwich. An index finds them. Some may have
/// a lease.
sql::fragment due_apart(const table& t);

/// ` FROM` and ` WHERE` for the standard table's due jobs without a lease. They
/// come in claim order, without an ORDER BY. Delayed jobs after the bound
/// horizon are not read, unless their text does not sort by their instant.
sql::fragment from_due_by_priority(const table& t);

/// The due time as SQLite writes it, so that it sorts among the others.
sql::fragment plain_due_time(const table& t);

/// The order of rows with times of any form, for a query that needs no index.
std::vector<sql::fragment> due_order(const table& t);

/// Finds waiting rows whose due time the date functions do not read, so that it
/// never comes. It answers id and value of ten rows at most.
statement find_unreadable(const inbox::dialect& speaks, const table& t);

/// The same for the few rows that a claim without rows has left: their text
/// comes before that of now, or stands where no date can be.
statement find_stranded(const inbox::dialect& speaks, const table& t);

} // namespace inbox::sqlite
