#include "inbox/sql/tables.hpp"

#include "inbox/sql/answers.hpp"
#include "inbox/statements/bindings.hpp"
#include "inbox/statements/writer.hpp"

namespace inbox::sql {

namespace {

using level = finding::level;

column_type type_of(value_kind kind) noexcept {
  switch (kind) {
    case value_kind::boolean: return column_type::boolean;
    case value_kind::integer: return column_type::integer;
    case value_kind::real: return column_type::real;
    case value_kind::text: return column_type::text;
    case value_kind::json: return column_type::json;
    case value_kind::bytes: return column_type::bytes;
    case value_kind::time: return column_type::time;
    case value_kind::null:
    case value_kind::decimal: break;
  }
  return column_type::unknown;
}

void set_type(stored_column& of, std::string_view name,
              std::span<const type_name> known) {
  const auto found = std::ranges::find(known, name, &type_name::name);
  if (found == known.end())
    return;
  of.type = type_of(found->kind);
  of.holds = {found->kind};
}

/// Whether a default as SQL is that digit: "0", "'0'::smallint", "((0))".
bool is_digit(std::string_view sql, char digit) {
  sql.remove_prefix(std::min(sql.find_first_not_of("('"), sql.size()));
  const auto end = sql.find_first_not_of(digit);
  return std::min(end, sql.size()) == 1
         && (end == sql.npos || sql[end] == '\'' || sql[end] == ')'
             || sql[end] == ':');
}

/// Whether one of the newest rows has the attempt 0. They are found by the id,
/// whose index spares a look at all rows.
bool has_row_without_attempt(const check_context& p) {
  const auto& t = p.of.description;
  const auto& attempt = *t.find(column_role::attempt);
  writer w{p.speaks};
  w.text("SELECT 1 FROM (SELECT ").name(attempt).text(" FROM ").name(t.name());
  w.text(" ORDER BY ").name(t.id()).text(" DESC LIMIT 100) AS newest WHERE ");
  const auto found = p.on.execute(w.name(attempt).text(" = 0").finish().text,
                                  {});
  return found && found->rows->size() > 0;
}

} // namespace

table_use use_of(const subscription& of, const table_name& which) {
  const auto& t = of.description;
  if (which != t.name())
    return {.is_queue = false};
  // An event that the service writes itself may do something else.
  return {
    .updates = !t.has_custom(event::claim)
               && (t.kind() != form::advisory || t.has(column_role::attempt)
                   || t.has(column_role::status)),
    .deletes = (!t.has(column_role::processed_at) && !t.has(column_role::status)
                && !t.has_custom(event::ack))
               || of.settings.delete_when_done
               || (of.dead_letter_table()
                   && !t.has_custom(event::dead_letter))};
}

findings check_references(const table_name& of, const std::string& referring) {
  if (referring.empty())
    return {};
  return {{"references", level::advice,
           referring + " refers to " + of.qualified()
             + " without an ON DELETE action, so a finished job cannot be "
               "deleted while a row refers to it",
           "declare the foreign key with ON DELETE CASCADE or ON DELETE SET "
           "NULL, or give the queue a processed_at column"}};
}

findings check_first_attempt(const check_context& p,
                             std::span<const stored_column> there,
                             bool reads_rows) {
  const auto* attempt = p.of.description.find(column_role::attempt);
  if (!attempt)
    return {};
  const auto seen = std::ranges::find(there, attempt->name,
                                      &stored_column::name);
  if (seen == there.end())
    return {};
  const auto& t = p.of.description;
  const bool from_zero = t.attempts_from() == 0;
  if (from_zero ? !is_digit(seen->initial, '1')
                : !is_digit(seen->initial, '0')
                    && !(reads_rows && has_row_without_attempt(p)))
    return {};
  const std::string first = from_zero ? "1" : "0";
  return {{"attempts", level::advice,
           t.name().qualified() + "." + attempt->name + " begins at " + first
             + ", but the queue counts attempts from "
             + std::to_string(t.attempts_from()),
           "set attempts_from = " + first + " in the queue's columns"}};
}

/// Without a precision, Postgres keeps microseconds and MySQL whole seconds.
static duration time_step_of(std::string_view type) {
  if (!type.starts_with("timestamp") && !type.starts_with("datetime"))
    return 1s;
  if (const auto open = type.find('('); open < type.size() - 1)
    return step_of(type[open + 1] - '0');
  return step_of(type.ends_with("time zone") ? 6 : 0);
}

std::vector<stored_column> columns_from(const row_set& told,
                                        std::span<const type_name> known) {
  std::vector<stored_column> columns;
  for (std::size_t at = 0; at < told.size(); ++at) {
    const auto text = [&](std::size_t c) {
      return std::string{told.at(at, c).as_octets().value_or("")};
    };
    const auto is = [&](std::size_t c) { return says_yes(told.at(at, c)); };
    columns.push_back({.name = text(0),
                       .declared = text(1),
                       .initial = text(3),
                       .may_be_null = is(4),
                       .is_filled = is(5),
                       .is_computed = is(6),
                       .is_unique = is(7),
                       .time_step = time_step_of(text(1))});
    set_type(columns.back(), text(2), known);
  }
  return columns;
}

} // namespace inbox::sql
