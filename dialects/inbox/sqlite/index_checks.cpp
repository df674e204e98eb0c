#include "inbox/sqlite/index_checks.hpp"

#include "inbox/sql/schema.hpp"
#include "inbox/sqlite/surveyor.hpp"
#include "inbox/statements/conditions.hpp"

namespace inbox::sqlite {

namespace {

struct stored_index {
  std::string name;
  std::string collation; ///< of the first column
  bool is_unique_alone;  ///< unique, and of that column only
};

/// The indexes of the queue's table that begin with this column.
std::vector<stored_index> indexes_on(const sql::check_context& context,
                                     const table_column& column) {
  const auto& name = context.of.description.name();
  const auto found = context.on.execute(
    "SELECT l.name, upper(k.coll), l.\"unique\" AND (SELECT count(*) FROM "
    "pragma_index_info(l.name, ?2)) = 1 FROM pragma_index_list(?1, ?2) AS l "
    "JOIN pragma_index_xinfo(l.name, ?2) AS k WHERE k.seqno = 0 AND k.name = "
    "?3 COLLATE NOCASE",
    std::vector{value{name.name()},
                name.schema().empty() ? value{} : value{name.schema()},
                value{column.name}});
  std::vector<stored_index> all;
  for (std::size_t at = 0; found && at < found->rows->size(); ++at)
    all.push_back(
      {.name = found->rows->at(at, 0).to_display(),
       .collation = found->rows->at(at, 1).to_display(),
       .is_unique_alone = found->rows->at(at, 2).as_integer() == 1});
  return all;
}

/// Asks the planner whether it can search the index for unfinished jobs. It
/// refuses a partial index that may lack some, and only scans one whose
/// collation is not the column's.
bool can_search(const sql::check_context& context, const stored_index& index,
                const table_column& column) {
  const auto& jobs = context.of.description;
  sql::writer out{context.speaks};
  out.text("EXPLAIN QUERY PLAN SELECT 1 FROM ").name(jobs.name());
  out.text(" INDEXED BY ").name(index.name);
  out.where({sql::assign(&column, sql::bound(placeholder::meaning::group)),
             sql::not_processed(jobs)});
  const auto query = out.finish();
  const auto steps = context.on.execute(query.text,
                                        sql::sample_values(query, context.of));
  return steps && steps->rows->size() > 0
         && steps->rows->at(0, 3).to_display().starts_with("SEARCH");
}

finding unique_key_error(std::string text, std::string fix) {
  return {.check = "unique key",
          .how = finding::level::fault,
          .text = std::move(text),
          .fix = std::move(fix)};
}

} // namespace

std::optional<finding> check_usable_index(const sql::check_context& context) {
  const auto& jobs = context.of.description;
  const auto wanted = context.speaks.claim_index(jobs);
  if (!wanted)
    return std::nullopt;
  const auto first = sql::lead_columns(jobs).front();
  for (const auto& index : indexes_on(context, first))
    if (can_search(context, index, first))
      return std::nullopt;
  const auto drop = "DROP INDEX IF EXISTS "
                    + schema_prefix(context.speaks, jobs.name())
                    + context.speaks.quote(sql::index_name(jobs.name()));
  return finding{.check = "plan",
                 .how = finding::level::fault,
                 .text = "claims cannot use the index on " + wanted->columns
                         + ", because its WHERE clause leaves out waiting jobs "
                           "or its collation is not the column's",
                 .fix = drop + "; " + wanted->create};
}

std::optional<finding> check_unique_index(const sql::check_context& context) {
  const auto& jobs = context.of.description;
  const auto* key = jobs.find(column_role::unique_key);
  if (!key)
    return std::nullopt;
  const auto subject = "the unique index on " + jobs.name().qualified() + "."
                       + key->name;
  bool has_unusable = false;
  bool has_usable = false;
  for (const auto& index : indexes_on(context, *key)) {
    if (!index.is_unique_alone)
      continue;
    if (index.collation != "BINARY")
      return unique_key_error(
        subject + " has the collation " + index.collation
          + ", so a job is not added if its key differs from another only in "
            "case or trailing spaces",
        "declare the column and its index without COLLATE");
    (can_search(context, index, *key) ? has_usable : has_unusable) = true;
  }
  if (has_usable || !has_unusable)
    return std::nullopt;
  return unique_key_error(
    subject
      + " does not cover every unfinished job, or its collation is not the "
        "column's, so duplicates can be missed",
    "replace it with the index that inboxctl ddl prints");
}

} // namespace inbox::sqlite
