#include "inbox/postgres/surveyor.hpp"

#include "inbox/statements/writer.hpp"

namespace inbox::postgres {

adopt::catalog_queries surveyor::catalog(const inbox::dialect& sql,
                                         const table_name& table) const {
  return {.arguments = {value{sql.quote_table(table)}},
          .primary_key = R"(
SELECT a.attname::text FROM pg_index AS i
CROSS JOIN unnest(i.indkey::int2[]) WITH ORDINALITY AS k (attnum, at)
JOIN pg_attribute AS a ON a.attrelid = i.indrelid AND a.attnum = k.attnum
WHERE i.indrelid = to_regclass($1) AND i.indisprimary AND k.at <= i.indnkeyatts
ORDER BY k.at)",
          .checks = R"(
SELECT pg_get_constraintdef(oid) FROM pg_constraint
WHERE conrelid = to_regclass($1) AND contype = 'c'
UNION ALL
SELECT format('CHECK (%I IN (%s))', a.attname,
  string_agg('''' || replace(e.enumlabel, '''', '''''') || '''', ', '
             ORDER BY e.enumsortorder))
FROM pg_attribute AS a JOIN pg_type AS t ON t.oid = a.atttypid
JOIN pg_enum AS e ON e.enumtypid IN (t.oid, t.typbasetype)
WHERE a.attrelid = to_regclass($1) GROUP BY a.attname)",
          .index_names = R"(
SELECT c.relname::text FROM pg_index AS i
JOIN pg_class AS c ON c.oid = i.indexrelid WHERE i.indrelid = to_regclass($1))",
          .leading_columns = R"(
SELECT a.attname::text FROM pg_index AS i
JOIN pg_attribute AS a ON a.attrelid = i.indrelid AND a.attnum = i.indkey[0]
WHERE i.indrelid = to_regclass($1) AND i.indpred IS NULL)",
          .referring_tables = R"(
SELECT DISTINCT c.relname::text FROM pg_constraint AS f
JOIN pg_class AS c ON c.oid = f.conrelid
WHERE f.contype = 'f' AND f.confrelid = to_regclass($1) AND f.conparentid = 0
AND f.conrelid <> f.confrelid ORDER BY 1)",
          .unique_indexes = R"(
SELECT min(name), definition FROM (
  SELECT c.relname::text AS name,
    substring(pg_get_indexdef(i.indexrelid) FROM ' USING [a-z]+ (.*)') AS definition
  FROM pg_index AS i JOIN pg_class AS c ON c.oid = i.indexrelid
  WHERE i.indisunique AND NOT i.indisprimary AND (i.indrelid = to_regclass($1)
    OR i.indrelid IN (SELECT relid FROM pg_partition_tree(to_regclass($1))))) AS found
GROUP BY definition ORDER BY 1)"};
}

adopt::survey_syntax surveyor::syntax() const {
  return {.now = "now()",
          .text_prefix = "substr({0}::text, 1, {1}) COLLATE \"C\"",
          .time_type = "timestamptz",
          // now() is stable, so adding the column does not rewrite the table.
          .due_default = " NOT NULL DEFAULT now()"};
}

/// In a plain literal, standard_conforming_strings decides what a backslash is.
std::string surveyor::text_literal(std::string_view text) const {
  std::string escaped;
  for (const char c : text)
    escaped.append(c == '\\' ? 2 : 1, c);
  return (escaped == text ? "" : "E") + sql::quoted_text(escaped);
}

} // namespace inbox::postgres
