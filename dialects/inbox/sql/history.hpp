#pragma once

#include "inbox/statements/writer.hpp"

namespace inbox::sql {

/// How one database puts texts together and keeps the end of what comes out.
struct history_style {
  std::string_view begin;
  std::string_view behind_old; ///< follows the column, which may be NULL
  std::string_view between;
  std::string_view end; ///< ends the line; the number of characters follows
  std::string_view now; ///< the present second in UTC, as a text
};

/// A row's history with one more line: when its delivery failed, at which
/// attempt, and why. It goes ahead of whatever changes the attempt, since MySQL
/// assigns from left to right. Empty without such a column.
fragment longer_history(const table& t, const history_style& how);

/// A history with one more line: the time, and a note without quotes.
fragment noted_history(const table_column& history, const history_style& style,
                       std::string_view note);

} // namespace inbox::sql
