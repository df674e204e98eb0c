#include "inbox/mysql/surveyor.hpp"

#include "inbox/mysql/bind.hpp"
#include "inbox/statements/writer.hpp"

namespace inbox::mysql {

namespace {

/// A CHECK clause with standard quoting. MariaDB puts a backslash (92) before a
/// quote within a literal. MySQL then escapes the whole clause once more, so
/// that there even the first quote has a backslash.
constexpr auto plain_check_clause = R"(
REPLACE(REPLACE(check_clause, CHAR(92, 92, 92, 39 USING utf8mb4), ''''''),
  CHAR(92, 39 USING utf8mb4),
  IF(LOCATE(CHAR(92 USING utf8mb4), check_clause) < LOCATE('''', check_clause),
     '''', '''''')))";

} // namespace

std::string schema_value(const table_name& table) {
  return table.schema().empty() ? "DATABASE()"
                                : surveyor{}.text_literal(table.schema());
}

std::string from_catalog(const std::string& view, const table_name& table) {
  return " FROM information_schema." + view
         + " WHERE table_schema = " + schema_value(table)
         + " AND table_name = " + surveyor{}.text_literal(table.name());
}

adopt::catalog_queries surveyor::catalog(const inbox::dialect&,
                                         const table_name& table) const {
  const auto schema = schema_value(table);
  const auto name = text_literal(table.name());
  const auto of_table = " WHERE table_schema = " + schema
                        + " AND table_name = " + name;
  const auto from_indexes = " FROM information_schema.statistics" + of_table;
  // Only MariaDB's check_constraints has table_name, and only there do tables
  // share constraint names. NATURAL JOIN suits both servers.
  return {
    .arguments = {},
    .primary_key = "SELECT column_name" + from_indexes
                   + " AND index_name = 'PRIMARY' ORDER BY seq_in_index",
    .checks = "SELECT CAST(CONCAT('CHECK (', " + std::string{plain_check_clause}
              + ", ')') AS BINARY)"
                " FROM information_schema.table_constraints"
                " NATURAL JOIN information_schema.check_constraints"
              + of_table
              + " UNION ALL SELECT CAST(CONCAT('CHECK (`', REPLACE(column_name,"
                " '`', '``'), '` IN ', SUBSTRING(column_type, 5), ')') AS"
                " BINARY) FROM information_schema.columns"
              + of_table + " AND data_type = 'enum'",
    .index_names = "SELECT DISTINCT index_name" + from_indexes,
    .leading_columns = "SELECT column_name" + from_indexes
                       + " AND seq_in_index = 1",
    .referring_tables = "SELECT DISTINCT table_name FROM information_schema"
                        ".referential_constraints"
                        " WHERE unique_constraint_schema = "
                        + schema + " AND referenced_table_name = " + name
                        + " AND table_name <> referenced_table_name",
    // A generated column or an expression stands for the condition of a partial
    // index. MariaDB indexes no expressions, and skips the versioned comments.
    .unique_indexes
    = "SELECT k.index_name, GROUP_CONCAT(CONCAT_WS(' ', k.column_name, "
      "c.generation_expression /*!80013 , k.expression */)) FROM "
      "(SELECT index_name, column_name /*!80013 , expression */"
      + from_indexes
      + " AND non_unique = 0 AND index_name <> 'PRIMARY') AS k LEFT JOIN "
        "(SELECT column_name, generation_expression FROM "
        "information_schema.columns"
      + of_table
      + ") AS c ON c.column_name = k.column_name GROUP BY k.index_name"};
}

bool surveyor::is_indexable(const stored_column& column) const {
  return !column.declared.ends_with("text")
         && !column.declared.ends_with("blob");
}

adopt::survey_syntax surveyor::syntax() const {
  return {
    .now = "UTC_TIMESTAMP(6)",
    // The default collations would count "Done" and "done" as one value.
    .text_prefix = "CAST(CONVERT(LEFT({0}, {1}) USING utf8mb4) AS BINARY)",
    // MySQL refuses to add a column whose default is not deterministic
    // while it writes a binary log.
    .time_type = "datetime(6) NULL"};
}

/// In a plain literal, sql_mode decides what a backslash is.
std::string surveyor::text_literal(std::string_view text) const {
  return text.find('\\') == text.npos ? sql::quoted_text(text)
                                      : literal_of(value_view::text(text));
}

} // namespace inbox::mysql
