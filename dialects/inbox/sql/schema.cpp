#include "inbox/sql/schema.hpp"

#include <algorithm>

#include "inbox/sql/key_order.hpp"
#include "inbox/statements/conditions.hpp"
#include "inbox/table/detail/status_values.hpp"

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

void create_table(writer& w, const subscription& s, const table_name& name,
                  const schema_style& style, place where) {
  w.text("CREATE TABLE IF NOT EXISTS ").name(name).text(" (");
  std::string_view separator = "\n  ";
  for (const auto& c : s.description.stored()) {
    w.text(separator).name(c).text(
      " " + column_definition(s.description, c, style, where));
    separator = ",\n  ";
  }
  if (where == place::queue && !style.index_within.empty())
    w.text(separator).text(style.index_within);
  w.text("\n)").text(where == place::queue ? style.options
                                           : style.dead_options);
  w.text(";\n");
}

/// An index of the rows that meet a condition, or of all rows.
struct some_index {
  std::string_view ending; ///< of its name
  std::vector<table_column> columns;
  fragment which;
  bool is_unique = false;
};

std::string create_index(const table& t, const schema_style& style,
                         const some_index& index) {
  if (index.columns.empty())
    return {};
  writer w{style.speaks};
  w.text(index.is_unique ? "CREATE UNIQUE" : "CREATE");
  w.text(" INDEX IF NOT EXISTS ");
  if (style.index_in_schema && !t.name().schema().empty())
    w.name(t.name().schema()).text(".");
  w.name(index_name(t.name(), index.ending)).text(" ON ");
  style.index_in_schema ? w.name(t.name().name()) : w.name(t.name());
  w.text(" (").names(index.columns).text(")").where({index.which});
  return w.text(";").finish().text;
}

/// The rows that claims may take. They then walk past no finished rows, which
/// stay in the table.
fragment for_claims(const table& t, const schema_style& style) {
  if (auto unfinished = indexed_as_unfinished(t);
      unfinished || !style.index_for_claims)
    return unfinished;
  // Each claim names its group, and nothing else does.
  return expression(t.find(column_role::group), "$ IS NOT NULL");
}

/// It has the rows in work alone, so that a claim sees at once whether there is
/// one.
std::string lease_index(const table& t, const schema_style& style) {
  return create_index(
    t, style,
    {"_leased", lease_columns(t),
     expression(t.find(column_role::locked_until), "$ IS NOT NULL")});
}

/// A finished row gives its key free.
std::string unique_index(const table& t, const schema_style& style) {
  return create_index(
    t, style, {"_unique", unique_columns(t), indexed_as_unfinished(t), true});
}

/// Finds a key's finished workflows, which the unique index leaves out.
std::string past_unique_index(const table& t, const schema_style& style) {
  if (!t.has(column_role::run_id) || !indexed_as_unfinished(t))
    return {};
  return create_index(
    t, style,
    {"_past_unique", unique_columns(t),
     expression(t.find(column_role::unique_key), "$ IS NOT NULL")});
}

} // namespace

std::string ddl(const subscription& s, const schema_style& style) {
  const auto& t = s.description;
  writer w{style.speaks};
  create_table(w, s, t.name(), style, place::queue);
  if (style.index_within.empty())
    for (const auto& index :
         {claim_index(t, style), lease_index(t, style), unique_index(t, style),
          past_unique_index(t, style)})
      if (!index.empty())
        w.text(index).text("\n");
  if (style.index_within.empty())
    for (const auto& index : key_indexes(s, style))
      w.text(index.create).text("\n");
  if (const auto target = s.dead_letter_table())
    create_table(w, s, *target, style, place::dead_letter);
  return w.finish().text;
}

std::string claim_index(const table& t, const schema_style& style) {
  return create_index(t, style,
                      {"_claim", index_columns(t), for_claims(t, style)});
}

std::vector<key_index> key_indexes(const subscription& s,
                                   const schema_style& style) {
  std::vector<key_index> all;
  if (!is_ordered(s))
    return all;
  const auto& t = s.description;
  const auto is_leased = expression(t.find(column_role::locked_until),
                                    "$ IS NOT NULL");
  for (const auto& index :
       {some_index{"_key", key_columns(t), for_claims(t, style)},
        some_index{"_leased", running_columns(t), is_leased}})
    if (!index.columns.empty())
      all.push_back(
        {index.ending, index.columns, create_index(t, style, index)});
  return all;
}

std::vector<table_column> lease_columns(const table& t) {
  if (!t.is_fifo() || t.kind() != form::lease)
    return {};
  return {*t.find(column_role::group), *t.find(column_role::locked_until)};
}

std::vector<table_column> unique_columns(const table& t) {
  const auto* key = t.find(column_role::unique_key);
  return key ? std::vector{*key} : std::vector<table_column>{};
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
