#include "inbox/sqlite/examine.hpp"

#include <algorithm>

#include "inbox/sql/tables.hpp"
#include "inbox/sqlite/surveyor.hpp"
#include "inbox/statements/conditions.hpp"
#include "inbox/values/text/letter_case.hpp"

namespace inbox::sqlite {

using namespace sql;

namespace {

/// An INTEGER PRIMARY KEY is filled in by SQLite, and needs no index to be
/// unique.
constexpr auto columns_query = R"(
WITH c AS (SELECT * FROM pragma_table_xinfo(?1, ?2) WHERE hidden <> 1),
  key AS (SELECT name, upper(type) = 'INTEGER' AS counts
    FROM c WHERE pk = 1 AND NOT EXISTS (SELECT 1 FROM c WHERE pk > 1))
SELECT c.name, c.type, '', ifnull(c.dflt_value, ''), NOT c."notnull",
  c.dflt_value IS NOT NULL OR ifnull(key.counts, 0), c.hidden > 1,
  key.name IS NOT NULL OR EXISTS (
    SELECT 1 FROM pragma_index_list(?1, ?2) AS l WHERE l."unique"
    AND (SELECT group_concat(ifnull(name, ''), '/')
      FROM pragma_index_info(l.name, ?2)) = c.name)
FROM c LEFT JOIN key ON key.name = c.name ORDER BY c.cid)";

std::vector<value> arguments_of(const table_name& t) {
  return {value{t.name()}, t.schema().empty() ? value{} : value{t.schema()}};
}

/// The rules of SQLite's documentation, section 3.1, in their order. Any column
/// may hold octets, and a time is text or a number.
void set_affinity(stored_column& c) {
  using enum value_kind;
  auto declared = c.declared;
  std::ranges::transform(declared, declared.begin(), ascii_upper);
  const auto says = [&](std::string_view part) {
    return declared.find(part) != std::string::npos;
  };
  if (says("INT"))
    c.type = column_type::integer;
  else if (says("CHAR") || says("CLOB") || says("TEXT"))
    c.type = column_type::text, c.holds = {text, bytes, time};
  else if (says("BLOB"))
    c.type = column_type::bytes;
  else if (says("REAL") || says("FLOA") || says("DOUB"))
    c.type = column_type::real, c.holds = {real, text, bytes, time};
}

/// Tables of the same file that refer to this one, and do not say what becomes
/// of their rows when one here is deleted.
expected<std::string> references(const check_context& p, const table_name& of) {
  writer w{p.speaks};
  w.text("SELECT group_concat(DISTINCT m.name) FROM ");
  w.text(schema_prefix(p.speaks, of));
  w.text("sqlite_schema AS m JOIN pragma_foreign_key_list(m.name, ?2) AS f"
         " WHERE m.type = 'table' AND f.\"table\" = ?1 COLLATE NOCASE"
         " AND f.on_delete NOT IN ('CASCADE', 'SET NULL')");
  return p.on.execute(w.finish().text, arguments_of(of))
    .transform([](const execution& told) {
      return std::string{told.rows->at(0, 0).as_text().value_or("")};
    });
}

/// How a value of that storage class may read.
std::vector<value_kind> stored_as(std::string_view storage) {
  using enum value_kind;
  if (storage == "integer")
    return {integer, text, time};
  if (storage == "real")
    return {real, text, time};
  if (storage == "text")
    return {text, time};
  return {bytes};
}

/// A column of no declared type may hold anything, and one of integers any text
/// that is no number. The queue's newest rows then show what it holds. A few of
/// them prove nothing: they may be the rows that are wrong.
void look_at_rows(const check_context& p, stored_column& c) {
  constexpr std::int64_t enough = 5;
  const auto& t = p.of.description;
  const auto* described = find_named(t.claimed(), c.name);
  const bool is_open = c.type == column_type::unknown;
  if (!described || (!is_open && c.type != column_type::integer))
    return;
  writer w{p.speaks};
  // An index would find all of the queue's rows, which would then be sorted.
  w.text("SELECT typeof(it), count(*) FROM (SELECT it FROM (SELECT ")
    .name(*described);
  w.text(" AS it, (SELECT 1").where({of_group(t), not_processed(t)});
  w.text(") AS waits FROM ").name(t.name()).text(" ORDER BY ").name(t.id());
  w.text(" DESC LIMIT 500) WHERE waits LIMIT 20)");
  w.text(" WHERE it IS NOT NULL GROUP BY 1");
  const auto query = w.finish();
  const auto seen = p.on.execute(query.text, sample_values(query, p.of));
  if (!seen)
    return; // the column may be missing, which is reported by its name
  std::int64_t rows = 0;
  bool has_integers = false;
  auto looked_at = c;
  looked_at.type = column_type::unknown;
  for (std::size_t at = 0; at < seen->rows->size(); ++at) {
    const auto storage = seen->rows->at(at, 0).to_display();
    std::ranges::copy(stored_as(storage), std::back_inserter(looked_at.holds));
    looked_at.declared += (at == 0 ? " holding " : ", ") + storage;
    rows += seen->rows->at(at, 1).as_integer().value_or(0);
    has_integers = has_integers || storage == "integer";
  }
  if (rows >= enough && (is_open || !has_integers))
    c = std::move(looked_at);
}

} // namespace

expected<table_facts> look_at(const check_context& p, const table_name& which) {
  const auto told = p.on.execute(columns_query, arguments_of(which));
  if (!told)
    return std::unexpected(told.error());
  table_facts facts{columns_from(*told->rows, {})};
  for (auto& c : facts.columns) {
    set_affinity(c);
    c.time_step = duration{1}; // times are stored as text
  }
  if (facts.columns.empty())
    return missing_table(which);
  const auto use = use_of(p.of, which);
  if (!use.is_queue)
    return facts;
  // The lease is taken out by writing NULL, not by a default.
  for (auto& c : facts.columns)
    if (const auto* lease = p.of.description.find(column_role::locked_until);
        lease && lease->name == c.name)
      c.is_filled = false;
  const auto referring = references(p, which);
  if (!referring)
    return std::unexpected(referring.error());
  if (use.deletes)
    facts.found = check_references(which, *referring);
  std::ranges::move(check_first_attempt(p, facts.columns),
                    std::back_inserter(facts.found));
  for (auto& c : facts.columns)
    look_at_rows(p, c);
  return facts;
}

} // namespace inbox::sqlite
