#pragma once

#include "inbox/statements/writer.hpp"

namespace inbox::sql {

/// How one database writes lock keys as an expression (C-074).
struct key_style {
  std::string (*quote)(std::string_view text); ///< writes a text as a literal
  /// Writes a column as text. NULL has to become another text, since it would
  /// make the whole key NULL.
  std::function<void(writer&, const std::string& column)> column;
  std::string_view between; ///< stands between two parts of the key
  std::string_view begin = "";
  std::string_view end = "";
};

/// The lock key of a row. Without parts it is the same for all rows.
fragment lock_key(const table& t, key_style how);

} // namespace inbox::sql
