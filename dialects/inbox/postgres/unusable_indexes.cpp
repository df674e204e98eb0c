#include <algorithm>

#include "inbox/postgres/dialect.hpp"
#include "inbox/postgres/hazards.hpp"
#include "inbox/sql/schema.hpp"
#include "inbox/statements/conditions.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::postgres {

namespace {

constexpr auto indexes_query = R"(
SELECT i.indexrelid::regclass::text, c.relname::text, a.attname::text,
  COALESCE(pg_get_expr(i.indpred, i.indrelid), ''), i.indisvalid,
  i.indisunique AND i.indnkeyatts = 1, i.indimmediate
FROM pg_index AS i JOIN pg_class AS c ON c.oid = i.indexrelid
JOIN pg_attribute AS a ON a.attrelid = i.indrelid AND a.attnum = i.indkey[0]
WHERE i.indrelid = to_regclass($1) ORDER BY 1)";

struct stored_index {
  std::string sql_name;
  std::string name;
  std::string first_column;
  std::string predicate; ///< empty unless the index is partial
  bool is_valid = true;
  bool is_unique_key = false; ///< unique, and of one column
  bool is_immediate = true;
};

using index_list = std::vector<stored_index>;

index_list indexes_from(const execution& result) {
  index_list all;
  for (std::size_t at = 0; at < result.rows->size(); ++at) {
    const row index{result.rows, at};
    all.push_back({.sql_name = store::text_at(index, 0),
                   .name = store::text_at(index, 1),
                   .first_column = store::text_at(index, 2),
                   .predicate = store::text_at(index, 3),
                   .is_valid = index.at(4).as_boolean() == true,
                   .is_unique_key = index.at(5).as_boolean() == true,
                   .is_immediate = index.at(6).as_boolean() == true});
  }
  return all;
}

/// Asks the planner whether every unfinished job with a value in the index's
/// first column meets the predicate. If so, it plans the opposite as no rows.
bool covers_unfinished_jobs(const sql::check_context& context,
                            const stored_index& index,
                            const table_column* not_null) {
  // Citus plans on another node, without the setting below.
  if (index.predicate.empty() || context.speaks.is_for_citus())
    return true;
  const auto& queue_table = context.of.description;
  sql::writer query{context.speaks};
  query.text("SET LOCAL constraint_exclusion = on; EXPLAIN (FORMAT JSON) ");
  query.text("SELECT FROM ").name(queue_table.name());
  query.where({sql::expression(not_null, "$ IS NOT NULL"),
               sql::not_processed(queue_table),
               sql::literal("(" + index.predicate + ") IS NOT TRUE")});
  const auto plan = context.on.execute(query.finish().text, {});
  return !plan
         || plan->rows->at(0, 0).as_octets().value_or("").find("Relation Name")
              == std::string_view::npos;
}

/// Why an index is of no use; empty if it is usable.
std::string defect_of(const sql::check_context& context,
                      const stored_index& index, const table_column* not_null) {
  if (!index.is_valid)
    return "is invalid, as after a failed CREATE INDEX CONCURRENTLY";
  if (!covers_unfinished_jobs(context, index, not_null))
    return "covers only rows where " + index.predicate;
  return {};
}

void check_claim_indexes(const sql::check_context& context,
                         const index_list& indexes, const std::string& planned,
                         findings& found) {
  const auto& queue_table = context.of.description;
  const auto advice = context.speaks.claim_index(queue_table);
  const auto columns = sql::lead_columns(queue_table);
  if (!advice || columns.empty())
    return;
  findings defects;
  for (const auto& index : indexes) {
    if (index.first_column != columns.front().name || index.is_unique_key
        || index.name == sql::index_name(queue_table.name(), "_leased"))
      continue;
    const auto defect = defect_of(context, index,
                                  queue_table.find(column_role::group));
    if (defect.empty() || index.name == planned)
      return;
    defects.push_back(
      {.check = "index",
       .how = finding::level::fault,
       .text = "claims cannot use the index " + index.sql_name + ": it "
               + defect,
       .fix = "DROP INDEX " + index.sql_name + "; " + advice->create});
  }
  std::ranges::move(defects, std::back_inserter(found));
}

finding unusable_key_index(const sql::check_context& context,
                           const stored_index& index,
                           const std::string& defect) {
  const auto& queue_table = context.of.description;
  sql::writer fix{context.speaks};
  if (index.is_immediate)
    fix.text("DROP INDEX " + index.sql_name);
  else
    fix.text("ALTER TABLE ")
      .name(queue_table.name())
      .text(" DROP CONSTRAINT ")
      .name(index.name);
  fix.text("; CREATE UNIQUE INDEX ON ").name(queue_table.name());
  fix.text(" (").name(index.first_column).text(")");
  fix.where({sql::not_processed(queue_table)}).text(";");
  return {.check = "unique key",
          .how = finding::level::fault,
          .text = "jobs with a unique key cannot be enqueued: the index "
                  + index.sql_name + " " + defect,
          .fix = fix.finish().text};
}

/// ON CONFLICT needs one usable index, and fails beside a deferrable one.
void check_key_indexes(const sql::check_context& context,
                       const index_list& indexes, findings& found) {
  const auto* key = context.of.description.find(column_role::unique_key);
  findings defects;
  bool has_usable = false;
  for (const auto& index : indexes) {
    if (!key || !index.is_unique_key || index.first_column != key->name)
      continue;
    if (!index.is_immediate)
      found.push_back(unusable_key_index(context, index, "is deferrable"));
    else if (const auto why = defect_of(context, index, key); !why.empty())
      defects.push_back(unusable_key_index(context, index, why));
    else
      has_usable = true;
  }
  if (!has_usable)
    std::ranges::move(defects, std::back_inserter(found));
}

} // namespace

findings find_unusable_indexes(const sql::check_context& context,
                               const std::string& claim_index) {
  const value name{context.speaks.quote_table(context.of.description.name())};
  const auto indexes
    = context.on.execute(indexes_query, {&name, 1}).transform(indexes_from);
  if (!indexes)
    return {not_told("index", indexes.error())};
  findings found;
  check_claim_indexes(context, *indexes, claim_index, found);
  check_key_indexes(context, *indexes, found);
  return found;
}

} // namespace inbox::postgres
