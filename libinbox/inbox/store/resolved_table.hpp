#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "inbox/table/table_name.hpp"

namespace inbox {

class connection;
class dialect;

/// The table that a name refers to on one connection. The members are the
/// columns of `dialect::table_lookup`.
struct resolved_table {
  /// With its schema, as the catalog spells both.
  table_name name;
  /// What lock names call the table. The default schema is left out, so that
  /// these names agree with earlier releases for the usual spelling.
  std::string lock_name;
  /// Table names that differ only in case are the same table.
  bool ignores_case = false;
  /// The catalog omits tables on which the user has no privilege.
  bool hides_tables = false;

  /// Whether `spelling`, without a schema, is this table's name.
  bool is_called(std::string_view spelling) const;

  /// Takes a name as it is spelt, for a table that cannot be looked up.
  static resolved_table assumed(const table_name& spelt) {
    return {.name = spelt, .lock_name = spelt.qualified()};
  }
};

/// Looks a table up in the database's catalog.
/// @returns nothing if there is no such table.
expected<std::optional<resolved_table>>
resolve_table(connection& database, const dialect& sql, const table_name& name);

/// Runs a query that needs the table's node, and reads no rows.
expected<void> reach_table(connection& link, const dialect& sql,
                           const table_name& table);

} // namespace inbox
