#include "inbox/mysql/examine.hpp"

#include "inbox/sql/tables.hpp"

namespace inbox::mysql {

using namespace sql;

namespace {

constexpr type_name types[] = {
  {"tinyint", value_kind::integer},   {"smallint", value_kind::integer},
  {"mediumint", value_kind::integer}, {"int", value_kind::integer},
  {"bigint", value_kind::integer},    {"year", value_kind::integer},
  {"float", value_kind::real},        {"double", value_kind::real},
  {"decimal", value_kind::decimal},   {"uuid", value_kind::text},
  {"char", value_kind::text},         {"varchar", value_kind::text},
  {"tinytext", value_kind::text},     {"text", value_kind::text},
  {"mediumtext", value_kind::text},   {"longtext", value_kind::text},
  {"binary", value_kind::bytes},      {"varbinary", value_kind::bytes},
  {"tinyblob", value_kind::bytes},    {"blob", value_kind::bytes},
  {"mediumblob", value_kind::bytes},  {"longblob", value_kind::bytes},
  {"json", value_kind::json},         {"datetime", value_kind::time},
  {"timestamp", value_kind::time},
};

/// MariaDB tells no generation expression of a column that the server counts
/// up, and writes the missing default of a column that may be NULL as NULL.
/// Moving a dead letter looks for a free id only if the id is unique. That
/// needs SELECT, so without it no column of the dead-letter table counts as
/// unique.
constexpr auto columns_query = R"(
SELECT c.column_name, c.column_type, LOWER(c.data_type),
  COALESCE(c.column_default, ''), c.is_nullable = 'YES',
  COALESCE(c.column_default, 'NULL') <> 'NULL' OR c.extra LIKE '%auto_increment%',
  COALESCE(c.generation_expression, '') <> '',
  k.column_name IS NOT NULL AND (? OR c.privileges LIKE '%select%')
FROM information_schema.columns AS c LEFT JOIN (
  SELECT DISTINCT column_name FROM (
    SELECT MAX(column_name) AS column_name FROM information_schema.statistics
    WHERE table_schema = COALESCE(?, DATABASE()) AND table_name = ?
    AND non_unique = 0 GROUP BY index_name HAVING COUNT(*) = 1) AS alone
) AS k ON k.column_name = c.column_name
WHERE c.table_schema = COALESCE(?, DATABASE()) AND c.table_name = ?
ORDER BY c.ordinal_position)";

/// A view has no engine.
constexpr auto table_query = R"(
SELECT e.engine, e.transactions = 'YES', (
  SELECT GROUP_CONCAT(DISTINCT table_name SEPARATOR ', ')
  FROM information_schema.referential_constraints
  WHERE unique_constraint_schema = t.table_schema
  AND referenced_table_name = t.table_name
  AND delete_rule NOT IN ('CASCADE', 'SET NULL'))
FROM information_schema.tables AS t
JOIN information_schema.engines AS e ON e.engine = t.engine
WHERE t.table_schema = COALESCE(?, DATABASE()) AND t.table_name = ?)";

/// Without transactions nobody can lock a row (F06).
finding no_transactions(const std::string& table, const std::string& engine) {
  return {"engine", finding::level::fault,
          table + " uses the engine " + engine
            + ", which has no transactions or row locks, so every worker would "
              "get every job",
          "ALTER TABLE " + table + " ENGINE = InnoDB"};
}

findings judge(const row_set& told, const table_name& of,
               const table_use& how) {
  findings found;
  if (told.size() == 0)
    return found;
  if (told.at(0, 1).as_integer() == 0)
    found.push_back(
      no_transactions(of.qualified(), told.at(0, 0).to_display()));
  if (how.deletes)
    std::ranges::move(
      check_references(of, std::string{told.at(0, 2).as_octets().value_or("")}),
      std::back_inserter(found));
  return found;
}

} // namespace

expected<table_facts> look_at(const check_context& p, const table_name& which) {
  const value schema = which.schema().empty() ? value{} : value{which.schema()};
  const value name{which.name()};
  const value once[] = {schema, name};
  const auto use = use_of(p.of, which);
  const value twice[] = {value{use.is_queue}, schema, name, schema, name};
  const auto columns = p.on.execute(columns_query, twice);
  if (!columns)
    return std::unexpected(columns.error());
  if (columns->rows->size() == 0)
    return missing_table(which);
  const auto told = p.on.execute(table_query, once);
  if (!told)
    return std::unexpected(told.error());
  table_facts facts{columns_from(*columns->rows, types),
                    judge(*told->rows, which, use)};
  if (use.is_queue)
    std::ranges::move(check_first_attempt(p, facts.columns),
                      std::back_inserter(facts.found));
  return facts;
}

} // namespace inbox::mysql
