#include "inbox/sqlite/surveyor.hpp"

#include "inbox/admin/adopt/vocabulary.hpp"
#include "inbox/statements/writer.hpp"

namespace inbox::sqlite {

std::string schema_prefix(const inbox::dialect& sql, const table_name& table) {
  return table.schema().empty() ? "" : sql.quote(table.schema()) + ".";
}

adopt::catalog_queries surveyor::catalog(const inbox::dialect& sql,
                                         const table_name& table) const {
  const auto name = text_literal(table.name());
  const auto schema = table.schema().empty() ? "NULL"
                                             : text_literal(table.schema());
  const auto arguments = "(" + name + ", " + schema + ")";
  const auto tables = schema_prefix(sql, table) + "sqlite_schema AS t";
  return {
    .arguments = {},
    .primary_key = "SELECT name FROM pragma_table_xinfo" + arguments
                   + " WHERE pk > 0 ORDER BY pk",
    .checks = "SELECT t.sql FROM " + tables
              + " WHERE t.type = 'table' AND t.name = " + name
              + " COLLATE NOCASE",
    .index_names = "SELECT name FROM pragma_index_list" + arguments,
    .leading_columns = "SELECT k.name FROM pragma_index_list" + arguments
                       + " AS l JOIN pragma_index_info(l.name, " + schema
                       + ") AS k WHERE k.seqno = 0 AND NOT l.partial",
    .referring_tables = "SELECT DISTINCT t.name FROM " + tables
                        + " JOIN pragma_foreign_key_list(t.name, " + schema
                        + ") AS f WHERE t.type = 'table' AND f.\"table\" = "
                        + name + " COLLATE NOCASE AND t.name <> f.\"table\"",
    .unique_indexes
    = "SELECT l.name, coalesce((SELECT substr(t.sql, instr(t.sql, '(')) FROM "
      + tables
      + " WHERE t.name = l.name), (SELECT group_concat(name) FROM "
        "pragma_index_info(l.name, "
      + schema + "))) FROM pragma_index_list" + arguments
      + " AS l WHERE l.\"unique\" AND l.origin <> 'pk'"};
}

/// SQLite has none of these types, but accepts their names.
column_type surveyor::intended_type(const stored_column& column) const {
  const auto declared = adopt::normalized(column.declared);
  if (declared.starts_with("date") || declared.starts_with("timestamp"))
    return column_type::time;
  if (declared.starts_with("bool"))
    return column_type::boolean;
  if (declared.starts_with("json"))
    return column_type::json;
  return declared == "uuid" ? column_type::text : column.type;
}

adopt::survey_syntax surveyor::syntax() const {
  return {.now = "strftime('%Y-%m-%d %H:%M:%f', 'now')",
          .text_prefix = "substr(CAST({0} AS TEXT), 1, {1}) COLLATE BINARY",
          .has_passed = "julianday({0}) <= julianday('now')",
          .time_type = "TEXT", // An added column's default must be constant.
          .index_in_schema = true};
}

std::string surveyor::text_literal(std::string_view text) const {
  return sql::quoted_text(text);
}

} // namespace inbox::sqlite
