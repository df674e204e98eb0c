#pragma once

#include <span>

#include <sqlite3.h>

#include "inbox/values/value.hpp"

namespace inbox::sqlite {

/// Gives the `n`-th placeholder of `s`, counted from 1, its value. A time
/// becomes text. More than a few hundred octets are not copied: they have to
/// live until the statement is reset.
/// @returns SQLite's code.
int bind_value(sqlite3_stmt* s, int n, const value_view& v);

/// Gives all placeholders of `s` their values. No octets are copied.
int bind_values(sqlite3_stmt* s, std::span<const value> values);

/// How a database file stores text. SQLite converts it to what it is asked for.
enum class encoding : bool { utf8, utf16 };

encoding encoding_of(sqlite3* db) noexcept;

/// Reads a value in place. Its octets live until the next step or reset, and no
/// other thread may use the connection meanwhile.
value_view value_of(sqlite3_value* v, encoding stored) noexcept;

} // namespace inbox::sqlite
