#include "inbox/sql/unique_rows.hpp"

#include <algorithm>

#include "inbox/statements/conditions.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::sql {

namespace {

using meaning = placeholder::meaning;

/// What the new row has in that column.
fragment new_value(std::uint16_t column) {
  return [column](writer& w) { w.bind(placeholder{meaning::value, column}); };
}

statement select_id(const dialect& speaks, const table& t,
                    const std::vector<fragment>& which, std::string_view end) {
  writer w{speaks};
  w.text("SELECT ").name(t.id()).text(" FROM ").name(t.name());
  return w.where(which).text(end).finish();
}

/// The value of a column that the new row leaves to the database. Empty for one
/// that stays as it is.
fragment begun_anew(const table& t, const table_column& c,
                    const mending_style& how) {
  switch (c.role) {
    case column_role::retry_after: return how.now;
    case column_role::attempt: return first_attempt(t);
    case column_role::result:
    case column_role::progress:
    case column_role::run_id:
    case column_role::last_error: return literal("NULL");
    case column_role::history: return literal("''");
    default: return {};
  }
}

/// The row becomes what the new one would be, and keeps its id. It also loses a
/// lease that has ended: who had it may still be at work, and would end a
/// message that it has not seen.
std::vector<fragment> assignments(const table& t, const statement& insert,
                                  const mending_style& how) {
  std::vector<fragment> all;
  for (std::uint16_t at = 0; at < t.stored().size(); ++at) {
    const auto& c = t.stored()[at];
    const bool is_written = std::ranges::count(insert.params, at,
                                               &placeholder::column)
                            != 0;
    if (c.role == column_role::id)
      continue;
    if (c.role == column_role::locked_until)
      all.push_back(assign(&c, literal(std::string{how.no_lease})));
    else
      all.push_back(
        assign(&c, is_written ? new_value(at) : begun_anew(t, c, how)));
  }
  return all;
}

/// A driver that binds texts asks for the column's type.
statement with_time_columns(statement s, const table& t) {
  const auto time = t.position(t.has(column_role::locked_until)
                                 ? column_role::locked_until
                                 : column_role::retry_after);
  for (auto& p : s.params)
    if (p.what == meaning::now && time)
      p.column = static_cast<std::uint16_t>(*time);
  return s;
}

} // namespace

unique_row_statements insert_unique(const dialect& speaks, const table& t,
                                    statement insert, const mending_style& how,
                                    const fragment& free,
                                    std::string_view reading) {
  const auto* key = t.find(column_role::unique_key);
  const auto has_key = assign(key, new_value(static_cast<std::uint16_t>(
                                     *t.position(column_role::unique_key))));
  const auto waits = reading.empty() || is_standard_table(t) ? not_processed(t)
                                                             : fragment{};
  unique_row_statements made{std::move(insert),
                             select_id(speaks, t, {has_key, waits}, reading),
                             select_id(speaks, t, {has_key}, reading),
                             std::nullopt,
                             {}};
  if (!key->replaces)
    return made;
  made.hold = with_time_columns(
    select_id(speaks, t, {has_id(t), not_processed(t), free}, how.locking), t);
  writer w{speaks};
  w.text("UPDATE ").name(t.name()).set(assignments(t, made.insert, how));
  made.rewrite = with_time_columns(w.where({has_id(t)}).finish(), t);
  return made;
}

} // namespace inbox::sql
