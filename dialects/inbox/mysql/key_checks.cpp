#include "inbox/mysql/key_checks.hpp"

#include "inbox/mysql/portable_sql.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::mysql {

namespace {

constexpr auto unique_key_check = "unique key";

/// Queries a view of information_schema for the queue's table. The query goes
/// on with " AND ..." in `rest`, which may have placeholders for `values`.
expected<shared_rows> read_catalog(const sql::check_context& context,
                                   const std::string& select,
                                   const std::string& rest,
                                   std::vector<value> values = {}) {
  const auto& name = context.of.description.name();
  values.insert(values.begin(),
                {name.schema().empty() ? value{} : value{name.schema()},
                 value{name.name()}});
  return context.on
    .execute(select + " WHERE table_schema = COALESCE(?, DATABASE())"
               + " AND table_name = ?" + rest,
             values)
    .transform([](const execution& result) { return result.rows; });
}

std::string alter_table(const sql::check_context& context) {
  return "ALTER TABLE "
         + context.speaks.quote_table(context.of.description.name());
}

std::string key_column(const sql::check_context& context) {
  const auto& jobs = context.of.description;
  return jobs.name().qualified() + "."
         + jobs.find(column_role::unique_key)->name;
}

/// @param column collation, type, "is nullable", "has more in its definition".
std::string change_collation(const sql::check_context& context,
                             const table_column& key, const row& column,
                             product server) {
  const std::string collation = server == product::mariadb ? "utf8mb4_nopad_bin"
                                                           : "utf8mb4_0900_bin";
  if (column.at(3).as_integer() != 0) // MODIFY would drop the rest
    return "give the column the collation " + collation;
  return alter_table(context) + " MODIFY " + context.speaks.quote(key.name)
         + " " + store::text_at(column, 1) + " CHARACTER SET utf8mb4 COLLATE "
         + collation + (column.at(2).as_integer() == 0 ? " NOT NULL;" : ";");
}

findings check_key_collation(const sql::check_context& context,
                             const table_column& key, product server) {
  const auto column = read_catalog(
    context,
    "SELECT collation_name, column_type, is_nullable = 'YES', "
    "COALESCE(column_default, 'NULL') <> 'NULL' OR extra <> '' OR "
    "column_comment <> '' FROM information_schema.columns",
    " AND column_name = ? AND collation_name IS NOT NULL", {value{key.name}});
  if (!column)
    return {not_told(unique_key_check, column.error())};
  if ((*column)->size() == 0)
    return {};
  const auto collation = store::text_at({*column, 0}, 0);
  const auto has = [&](const char* part) {
    return collation.find(part) != collation.npos;
  };
  const bool folds = collation.ends_with("_ci") || has("_ai_");
  if (!folds && (has("_nopad") || has("_0900_")))
    return {};
  return {{.check = unique_key_check,
           .how = folds ? finding::level::fault : finding::level::advice,
           .text = key_column(context) + " has the collation " + collation
                   + ", so a job is not added if its key differs from another "
                     "only in "
                   + (folds ? "case or accents" : "trailing spaces"),
           .fix = change_collation(context, key, {*column, 0}, server)}};
}

findings check_key_indexes(const sql::check_context& context,
                           const table_column& key) {
  const auto indexes = read_catalog(
    context,
    "SELECT index_name, IF(COUNT(*) = 1 AND MAX(non_unique) = 0, "
    "MAX(sub_part), NULL), MAX(index_type = 'BTREE' AND "
      + std::string{is_visible_index} + ") FROM information_schema.statistics",
    " GROUP BY index_name HAVING MAX(seq_in_index = 1 AND column_name = ?)",
    {value{key.name}});
  if (!indexes)
    return {not_told(unique_key_check, indexes.error())};
  const auto& rows = **indexes;
  const auto column = " (" + context.speaks.quote(key.name) + ");";
  bool is_searchable = false;
  for (std::size_t at = 0; at < rows.size(); ++at) {
    if (const auto prefix = rows.at(at, 1); !prefix.is_null())
      return {{.check = unique_key_check,
               .how = finding::level::fault,
               .text = "the unique index on " + key_column(context)
                       + " covers only the first " + prefix.to_display()
                       + " characters, so keys that begin alike are refused",
               .fix = alter_table(context) + " DROP INDEX "
                      + context.speaks.quote(store::text_at({*indexes, at}, 0))
                      + ", ADD UNIQUE" + column}};
    is_searchable = is_searchable || rows.at(at, 2).to_display() == "1";
  }
  if (is_searchable)
    return {};
  return {{.check = unique_key_check,
           .how = finding::level::fault,
           .text = "the unique index on " + key_column(context)
                   + " is ignored, invisible or a hash, so adding a duplicate "
                     "scans the table and waits for running jobs",
           .fix = alter_table(context) + " ADD INDEX" + column}};
}

} // namespace

findings check_unique_key(const sql::check_context& context, product server) {
  const auto* key = context.of.description.find(column_role::unique_key);
  if (!key)
    return {};
  auto found = check_key_collation(context, *key, server);
  std::ranges::move(check_key_indexes(context, *key),
                    std::back_inserter(found));
  return found;
}

findings check_hidden_indexes(const sql::check_context& context,
                              product server) {
  const auto hidden = read_catalog(
    context, "SELECT DISTINCT index_name FROM information_schema.statistics",
    " AND NOT " + std::string{is_visible_index});
  findings found;
  for (std::size_t at = 0; hidden && at < (*hidden)->size(); ++at) {
    const auto index = context.speaks.quote(store::text_at({*hidden, at}, 0));
    const bool is_mariadb = server == product::mariadb;
    found.push_back(
      {.check = "hidden index",
       .how = finding::level::advice,
       .text = "claims cannot use the index " + index
               + (is_mariadb ? ", which is ignored" : ", which is invisible"),
       .fix = alter_table(context) + " ALTER INDEX " + index
              + (is_mariadb ? " NOT IGNORED;" : " VISIBLE;")});
  }
  return found;
}

} // namespace inbox::mysql
