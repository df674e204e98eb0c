#include "inbox/sql/schema.hpp"

#include <algorithm>

#include "inbox/sql/key_order.hpp"
#include "inbox/statements/conditions.hpp"
#include "inbox/table/detail/status_values.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::sql {

namespace {

/// The defaults of attempt and status come from the description.
std::string column_definition(const table& t, table_column c,
                              const schema_style& style, place where) {
  if (c.role == column_role::attempt)
    return style.definition(c, where) + " DEFAULT "
           + std::to_string(t.attempts_from());
  if (c.role != column_role::status)
    return style.definition(c, where);
  c.type = inbox::detail::status_type(t.status_values());
  return style.definition(c, where) + " DEFAULT "
         + inbox::detail::status_literal(t.status_values().ready);
}

/// An index of the rows that meet a condition, or of all rows. A table does not
/// need one that has no columns.
struct table_index {
  std::string_view ending; ///< of its name
  std::vector<table_column> columns;
  fragment which{};
  bool is_unique = false;
};

bool has_partial_indexes(const schema_style& style) {
  return traits_of(style.speaks).has_partial_indexes;
}

/// An index of the rows that claims may take. They then walk past no finished
/// rows, which stay in the table.
table_index for_claims(const table& t, const schema_style& style,
                       std::string_view ending,
                       std::vector<table_column> columns) {
  if (!has_partial_indexes(style))
    return {.ending = ending, .columns = with_processed_at(t, columns)};
  auto which = indexed_as_unfinished(t);
  // Each claim names its group, and nothing else does.
  if (!which && style.index_for_claims)
    which = expression(t.find(column_role::group), "$ IS NOT NULL");
  return {.ending = ending, .columns = std::move(columns), .which = which};
}

/// It has the rows in work alone, so that a claim sees at once whether there is
/// one.
table_index lease_index(const table& t) {
  return {
    .ending = "_leased",
    .columns = running_columns(t),
    .which = expression(t.find(column_role::locked_until), "$ IS NOT NULL")};
}

/// A finished row gives its key free.
table_index unique_index(const table& t, const table_column& key) {
  return {.ending = "_unique",
          .columns = {key},
          .which = indexed_as_unfinished(t),
          .is_unique = true};
}

/// Finds a key's finished workflows, which the unique index leaves out.
table_index past_unique_index(const table_column& key) {
  return {.ending = "_past_unique",
          .columns = {key},
          .which = expression(&key, "$ IS NOT NULL")};
}

/// All indexes of a described table, in the order of its DDL.
std::vector<table_index> indexes_of(const subscription& s,
                                    const schema_style& style) {
  const auto& t = s.description;
  std::vector all{for_claims(t, style, "_claim", index_columns(t))};
  if (t.is_fifo() && !is_ordered(s))
    all.push_back(lease_index(t));
  if (const auto* key = t.find(column_role::unique_key)) {
    all.push_back(unique_index(t, *key));
    if (has_partial_indexes(style) && t.has(column_role::run_id)
        && indexed_as_unfinished(t))
      all.push_back(past_unique_index(*key));
  }
  if (is_ordered(s)) {
    all.push_back(for_claims(t, style, "_key", key_columns(t)));
    all.push_back(lease_index(t));
  }
  std::erase_if(all, [](const auto& index) { return index.columns.empty(); });
  return all;
}

/// MySQL has neither IF NOT EXISTS nor WHERE for an index.
std::string create_index(const table& t, const schema_style& style,
                         const table_index& index) {
  const bool is_partial = has_partial_indexes(style);
  writer w{style.speaks};
  w.text(index.is_unique ? "CREATE UNIQUE" : "CREATE");
  w.text(is_partial ? " INDEX IF NOT EXISTS " : " INDEX ");
  if (style.index_in_schema && !t.name().schema().empty())
    w.name(t.name().schema()).text(".");
  w.name(index_name(t.name(), index.ending)).text(" ON ");
  style.index_in_schema ? w.name(t.name().name()) : w.name(t.name());
  w.text(" (").names(index.columns).text(")");
  return w.where({is_partial ? index.which : fragment{}})
    .text(";")
    .finish()
    .text;
}

/// The indexes as a part of CREATE TABLE, for a database that cannot create one
/// only if it is missing.
void put_keys(writer& w, const table& t, std::vector<table_index> indexes) {
  std::ranges::sort(indexes, {}, &table_index::ending);
  for (const auto& index : indexes) {
    w.text(index.is_unique ? ",\n  UNIQUE KEY " : ",\n  KEY ");
    w.name(index_name(t.name(), index.ending)).text(" (").names(index.columns);
    // Descending order keeps new NULLs out of the gaps that duplicates lock.
    w.text(index.is_unique ? " DESC)" : ")");
  }
}

void create_table(writer& w, const subscription& s, const table_name& name,
                  const schema_style& style, place where) {
  w.text("CREATE TABLE IF NOT EXISTS ").name(name).text(" (");
  std::string_view separator = "\n  ";
  for (const auto& c : s.description.stored()) {
    w.text(separator).name(c).text(
      " " + column_definition(s.description, c, style, where));
    separator = ",\n  ";
  }
  if (where == place::queue && !has_partial_indexes(style))
    put_keys(w, s.description, indexes_of(s, style));
  w.text("\n)").text(where == place::queue ? style.options
                                           : style.dead_options);
  w.text(";\n");
}

/// @param lead what a suitable index begins with.
index_advice advice_on(const table& t, const schema_style& style,
                       const table_index& index,
                       const std::vector<table_column>& lead,
                       const index_counter& count) {
  return {.columns = writer{style.speaks}.names(lead).finish().text,
          .find = count(lead),
          .create = create_index(t, style, index)};
}

} // namespace

std::string ddl(const subscription& s, const schema_style& style) {
  const auto& t = s.description;
  writer w{style.speaks};
  create_table(w, s, t.name(), style, place::queue);
  if (has_partial_indexes(style))
    for (const auto& index : indexes_of(s, style))
      w.text(create_index(t, style, index)).text("\n");
  if (const auto target = s.dead_letter_table())
    create_table(w, s, *target, style, place::dead_letter);
  return w.finish().text;
}

std::optional<index_advice> claim_index(const table& t,
                                        const schema_style& style,
                                        const index_counter& count) {
  const auto index = for_claims(t, style, "_claim", index_columns(t));
  if (index.columns.empty())
    return std::nullopt;
  return advice_on(t, style, index, lead_columns(t), count);
}

std::vector<index_advice> key_indexes(const subscription& s,
                                      const schema_style& style,
                                      const index_counter& count) {
  const auto& t = s.description;
  std::vector<index_advice> all;
  if (is_ordered(s) && !is_standard_table(t))
    for (const auto& index : indexes_of(s, style))
      if (index.ending == "_key" || index.ending == "_leased")
        all.push_back(advice_on(t, style, index, index.columns, count));
  return all;
}

std::vector<table_column> with_processed_at(const table& t,
                                            std::vector<table_column> columns) {
  if (const auto* mark = t.find(column_role::processed_at);
      mark && !columns.empty())
    columns.insert(columns.begin() + (t.has(column_role::group) ? 1 : 0),
                   *mark);
  return columns;
}

std::string leads_index(const std::vector<table_column>& columns,
                        std::string_view at, int first, std::string_view name) {
  std::string condition;
  for (const auto& c : columns) {
    condition += condition.empty() ? "(" : " OR (";
    condition.append(at).append(" = ").append(std::to_string(first++));
    condition.append(" AND ").append(name).append(" = ");
    condition += quoted_text(c.name) + ")";
  }
  return condition;
}

std::vector<table_column> lead_columns(const table& t) {
  std::vector<table_column> columns;
  for (const auto role :
       {column_role::group, column_role::priority, column_role::retry_after})
    if (const auto* c = t.find(role))
      columns.push_back(*c);
  return columns;
}

std::string index_name(const table_name& t, std::string_view ending) {
  constexpr std::size_t longest = 63;
  // Cut between characters, not within one.
  auto cut = std::min(t.name().size(), longest - ending.size());
  while (cut < t.name().size() && (t.name()[cut] & 0xC0) == 0x80)
    --cut;
  return t.name().substr(0, cut).append(ending);
}

std::vector<table_column> index_columns(const table& t) {
  if (t.only_row()) // which its id finds
    return {};
  auto columns = lead_columns(t);
  if (!columns.empty())
    columns.push_back(t.id());
  return columns;
}

} // namespace inbox::sql
