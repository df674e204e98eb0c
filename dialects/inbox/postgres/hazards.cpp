#include "inbox/postgres/hazards.hpp"

#include <array>

namespace inbox::postgres {

namespace {

/// Rows of a kind of hazard, what has it, and a detail. $2 and $3 name the
/// group and the unique key.
constexpr auto hazards_query = R"(
WITH RECURSIVE tree(oid) AS (
  SELECT to_regclass($1)::oid
  UNION SELECT inhrelid FROM pg_inherits JOIN tree ON inhparent = tree.oid),
keys(name, number, type, collid) AS (
  SELECT attname::text, attnum, atttypid, attcollation FROM pg_attribute
  WHERE attrelid = to_regclass($1) AND attname::text IN ($2, $3)
  UNION SELECT name, number, typbasetype, collid
  FROM keys JOIN pg_type ON pg_type.oid = type WHERE typbasetype <> 0)
SELECT 'unlogged', c.oid::regclass::text, '' FROM tree
JOIN pg_class AS c USING (oid) WHERE c.relpersistence = 'u' AND c.relkind = 'r'
UNION SELECT 'encoding', current_database()::text, getdatabaseencoding()::text
WHERE getdatabaseencoding() <> 'UTF8'
UNION SELECT 'collation', name, 'the type citext'
FROM keys JOIN pg_type ON pg_type.oid = type WHERE typname = 'citext'
UNION SELECT 'collation', name, 'the nondeterministic collation ' || collname
FROM keys JOIN pg_collation AS c ON c.oid = collid OR c.oid IN (
  SELECT indcollation[0] FROM pg_index WHERE indrelid = to_regclass($1)
  AND indisunique AND indnkeyatts = 1 AND indkey[0] = number)
WHERE NOT collisdeterministic
ORDER BY 1, 2, 3)";

finding unlogged_table(const std::string& table) {
  return {.check = "durability",
          .text = table
                  + " is UNLOGGED: a server crash empties it, and standbys do "
                    "not receive its jobs",
          .fix = "ALTER TABLE " + table + " SET LOGGED"};
}

finding other_encoding(const std::string& encoding) {
  return {.check = "encoding",
          .text = "the database's encoding is " + encoding + ", not UTF8: "
                  + (encoding == "SQL_ASCII"
                       ? "handlers may receive text that is not valid UTF-8"
                       : "text with other characters cannot be enqueued")
                  + ", and error messages are stored as ASCII",
          .fix = "move the queue to a database created with ENCODING 'UTF8'"};
}

finding inexact_column(const sql::check_context& context,
                       const std::string& column, const std::string& cause) {
  const auto& queue_table = context.of.description;
  const auto* group = queue_table.find(column_role::group);
  const auto name = context.speaks.quote(column);
  return {.check = "collation",
          .text = "column " + name + " of " + queue_table.name().qualified()
                  + " is compared by " + cause + ", so "
                  + (group && group->name == column
                       ? "a queue also runs the jobs of a similarly named group"
                       : "a job with a similar key is dropped as a duplicate"),
          .fix = "ALTER TABLE " + context.speaks.quote_table(queue_table.name())
                 + " ALTER " + name
                 + " TYPE text COLLATE \"default\"; -- and recreate any index "
                   "that names the collation"};
}

value column_name(const table& queue_table, column_role role) {
  const auto* column = queue_table.find(role);
  return column ? value{column->name} : value{};
}

} // namespace

expected<findings> find_hazards(const sql::check_context& context,
                                const table_name& table, finding::level level) {
  const auto& queue_table = context.of.description;
  const bool is_queue = table == queue_table.name();
  const std::array values{value{context.speaks.quote_table(table)},
                          column_name(queue_table, column_role::group),
                          column_name(queue_table, column_role::unique_key)};
  return context.on.execute(hazards_query, values)
    .transform([&](const auto& result) {
      findings found;
      for (std::size_t row = 0; row < result.rows->size(); ++row) {
        const auto text = [&](std::size_t column) {
          return std::string{
            result.rows->at(row, column).as_text().value_or("")};
        };
        if (text(0) == "unlogged")
          found.push_back(unlogged_table(text(1)));
        else if (is_queue)
          found.push_back(text(0) == "encoding"
                            ? other_encoding(text(2))
                            : inexact_column(context, text(1), text(2)));
      }
      for (auto& one : found)
        one.how = level;
      return found;
    });
}

} // namespace inbox::postgres
