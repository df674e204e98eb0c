#include "inbox/sql/unique_rows.hpp"

#include <algorithm>

#include "inbox/statements/conditions.hpp"
#include "inbox/statements/plan_hints.hpp"
#include "inbox/store/executor.hpp"
#include "inbox/store/jobs/job_marks.hpp"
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

fragment new_key(const table& t) {
  return new_value(
    static_cast<std::uint16_t>(*t.position(column_role::unique_key)));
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
    case column_role::headers:
      return is_standard_table(t) ? literal("'{}'") : fragment{};
    case column_role::partition_key:
      return is_standard_table(t) ? literal("NULL") : fragment{};
    default: return {};
  }
}

/// The row becomes what the new one would be, and keeps its id. It also loses a
/// lease that has ended: who had it may still be at work, and would end a
/// message that it has not seen.
std::vector<fragment>
assignments(const table& t, const statement& insert, const mending_style& how,
            std::initializer_list<column_role> kept = {}) {
  std::vector<fragment> all;
  for (std::uint16_t at = 0; at < t.stored().size(); ++at) {
    const auto& c = t.stored()[at];
    const bool is_written = std::ranges::count(insert.params, at,
                                               &placeholder::column)
                            != 0;
    if (c.role == column_role::id || std::ranges::count(kept, c.role) > 0)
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

fragment was_added_before_horizon(const table& t) {
  const auto column = t.position(column_role::created_at).value_or(0);
  return expression(t.find(column_role::created_at), "$ < ?",
                    [column](writer& w) {
                      w.bind(placeholder{meaning::due_horizon,
                                         static_cast<std::uint16_t>(column)});
                    });
}

/// Its successor takes a mailbox over by the key, so the job must keep that.
fragment has_no_mailbox(const table& t) {
  const auto* run = t.find(column_role::run_id);
  if (!run)
    return {};
  return [&t, run](writer& out) {
    out.text("NOT EXISTS (SELECT 1 FROM ")
      .name(store::own_table(t.name(), "inbox_steps"));
    out.text(
      " AS inbox_box WHERE inbox_box.kind = 'mailbox' AND inbox_box.run_id = ");
    out.name(t.name()).text(".").name(run->name).text(")");
  };
}

/// Records the replacement in a column that the job's outcome does not
/// overwrite.
fragment mark_replaced(const table& t, const history_style& lines) {
  if (const auto* history = t.find(column_role::history))
    return assign(history, noted_history(*history, lines, replaced_reason));
  const auto* headers = t.find(column_role::headers);
  // A workflow goes on, and needs its headers.
  if (headers == nullptr || t.has(column_role::run_id))
    return {};
  return assign(headers, [&t, headers](writer& out) {
    const auto is_unfinished = not_processed(t);
    out.text("CASE WHEN ")
      .put(is_unfinished ? is_unfinished : literal("1 = 1"));
    out.text(R"( THEN '{")").text(replaced_header).text(R"(": "1"}' ELSE )");
    out.name(*headers).text(" END");
  });
}

std::optional<unique_row_statements::queue_queries>
queue_queries_of(const dialect& speaks, const table& t, const statement& insert,
                 std::string_view reading) {
  const auto group = t.position(column_role::group);
  // A custom insert may store another name than the one it is given.
  if (!group || t.has_custom(event::insert)
      || std::ranges::count(insert.params, *group, &placeholder::column) == 0)
    return std::nullopt;
  const auto select = [&](std::string_view comparison, std::string_view end) {
    return select_id(
      speaks, t,
      {has_id(t), expression(t.find(column_role::group), comparison,
                             new_value(static_cast<std::uint16_t>(*group)))},
      end);
  };
  return unique_row_statements::queue_queries{
    .is_same = select("($ = ?) IS TRUE", ""),
    .is_other = select("($ <> ?) IS TRUE", reading)};
}

/// A finished job of the standard table has no claim to its key. In another
/// table, the index may cover it too.
unique_row_statements::debouncing
debouncing(const dialect& speaks, const table& t, const statement& insert,
           const mending_style& how, const fragment& has_key,
           const fragment& free, const history_style& lines) {
  using enum column_role;
  const auto select = [&](const std::vector<fragment>& which,
                          std::string_view end = "") {
    return with_time_columns(select_id(speaks, t, which, end), t);
  };
  const auto update = [&](const std::vector<fragment>& columns,
                          const fragment& only_if = {}) {
    writer w{speaks};
    w.text("UPDATE ").name(t.name()).set(columns);
    return with_time_columns(w.where({has_id(t), only_if}).finish(), t);
  };
  const auto waiting_lock = how.locking.substr(0, how.locking.find(" SKIP"));
  const auto due = t.position(retry_after);
  const bool sets_due
    = due && std::ranges::count(insert.params, *due, &placeholder::column) > 0;
  const auto is_due_sooner = expression(
    t.find(retry_after), "$ < ?",
    sets_due ? new_value(static_cast<std::uint16_t>(*due)) : how.now);
  return {
    .peek = select({not_processed(t), by_unique_key(t, new_key(t))}),
    .lock = select(
      {has_id(t), has_key,
       is_standard_table(t) ? as_filter(not_processed(t)) : fragment{}},
      waiting_lock),
    .is_waiting = select({has_id(t), as_filter(not_processed(t)), free,
                          expression(t.find(run_id), "$ IS NULL")},
                         waiting_lock),
    .is_overdue = select(
      {has_id(t), was_added_before_horizon(t), is_due_sooner}, waiting_lock),
    .replace = update(assignments(t, insert, how, {created_at})),
    .throttle = update(assignments(t, insert, how, {created_at, retry_after})),
    .free_key = update(
      {assign(t.find(unique_key), literal("NULL")), mark_replaced(t, lines)},
      has_no_mailbox(t))};
}

} // namespace

unique_row_statements insert_unique(const dialect& speaks, const table& t,
                                    statement insert, const mending_style& how,
                                    const history_style& lines,
                                    const fragment& free,
                                    std::string_view reading) {
  const auto* key = t.find(column_role::unique_key);
  const auto has_key = assign(key, new_key(t));
  const auto waits = reading.empty() || is_standard_table(t) ? not_processed(t)
                                                             : fragment{};
  unique_row_statements made{
    std::move(insert),
    select_id(speaks, t, {waits, by_unique_key(t, new_key(t))}, reading),
    select_id(speaks, t, {has_key}, reading),
    std::nullopt,
    {}};
  made.debounce = debouncing(speaks, t, made.insert, how, has_key, free, lines);
  made.other_queue = queue_queries_of(speaks, t, made.insert, reading);
  if (!key->replaces)
    return made;
  made.hold = with_time_columns(
    select_id(speaks, t, {has_id(t), as_filter(not_processed(t)), free},
              how.locking),
    t);
  writer w{speaks};
  w.text("UPDATE ").name(t.name()).set(assignments(t, made.insert, how));
  made.rewrite = with_time_columns(w.where({has_id(t)}).finish(), t);
  return made;
}

} // namespace inbox::sql
