#include "inbox/sql/mend.hpp"

#include "inbox/sql/settlements.hpp"
#include "inbox/statements/exact_text.hpp"
#include "inbox/statements/plan_hints.hpp"
#include "inbox/table/detail/status_values.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::sql {

namespace {

using meaning = placeholder::meaning;
using rows = mending::rows;

constexpr std::size_t page = 200;
constexpr auto scan_size = mending_statements::scan_size;

/// Pruning has to delete as fast as all workers of a queue finish jobs.
std::size_t page_for(const mending& what) {
  return what.which == rows::finished && is_standard_table(what.of.description)
           ? 5 * page
           : page;
}

/// Where the rows lie, and what is so of each of them.
struct source {
  const inspection& state;
  table_name from;
  std::vector<fragment> which;

  const table_column& id() const { return state.of.description.id(); }
};

/// The column that tells since when a row is finished or dead. The last
/// delivery of a dead letter was due shortly before it died, however old the
/// row is.
const table_column* age(const mending& what) {
  const auto& t = what.of.description;
  const auto* mark = t.find(column_role::processed_at);
  if (t.has(column_role::status) ? mark != nullptr
                                 : what.which == rows::finished)
    return mark;
  const auto* due = t.find(column_role::retry_after);
  return due ? due : t.find(column_role::created_at);
}

expected<void> check(const mending& what, const mending_style& how) {
  const auto& t = what.of.description;
  if (what.which == rows::dead && t.has_custom(event::dead_letter)
      && !t.has(column_role::status))
    return refuse(errc::declaration,
                  "the queue has a custom dead_letter statement, so the "
                  "library cannot find its dead letters; change them with SQL");
  if (what.which == rows::dead && !what.of.has_dead_letters())
    return refuse(
      errc::declaration,
      "the queue has no dead letters; set dead_letter and max_attempts");
  if (what.which == rows::in_work && t.kind() != form::lease)
    return refuse(errc::form_mismatch,
                  "this form has no leases: a job is held by its worker's "
                  "connection, and returns as soon as that closes. Stop the "
                  "process, or close its connection"
                    + how.find_holders);
  if (what.deletes() && !age(what) && t.has(column_role::status))
    return refuse(
      errc::missing_role,
      "no column records how old a job is; describe a processed_at, "
      "a created_at or a retry_after column");
  if (what.deletes() && !age(what))
    return refuse(errc::missing_role,
                  what.which == rows::dead
                    ? "the age of a dead letter is unknown; describe a "
                      "created_at or a retry_after column"
                    : "the table has no processed_at column, so finished jobs "
                      "are deleted at once and there is nothing to prune");
  return {};
}

fragment is_processed(const table& t) {
  if (t.has(column_role::status))
    return has_finished_status(t);
  return expression(t.find(column_role::processed_at), "$ IS NOT NULL");
}

/// It does not hold, or its value does not read.
fragment unless(fragment condition) {
  return [condition = std::move(condition)](writer& w) {
    w.put(condition).text(" IS NOT TRUE");
  };
}

/// A dead letter is old when each time that it has is: a new row may be due
/// since 1970, and an old one may have died today.
fragment is_old(const mending& what, const mending_style& how) {
  const auto* since = age(what);
  const auto* born = what.of.description.find(column_role::created_at);
  auto has_come = how.has_come(*since);
  // No index serves SQLite's comparison of instants; one serves that of texts.
  if (how.has_come != is_past && is_standard_table(what.of.description))
    return
      [=](writer& w) { w.put(is_past(*since)).text(" AND ").put(has_come); };
  if (since->role == column_role::processed_at || !born || born == since)
    return has_come;
  return [=, born_then = how.has_come(*born)](writer& w) {
    w.put(expression(since, "CASE WHEN $ IS NULL THEN ?", born_then));
    w.put(expression(born, " WHEN $ IS NULL THEN ?", has_come));
    w.text(" ELSE ").put(has_come).text(" AND ").put(born_then).text(" END");
  };
}

source find_rows(const inspection& state, const mending& what,
                 const mending_style& how) {
  const auto& t = what.of.description;
  const auto old = what.deletes() ? is_old(what, how) : fragment{};
  if (what.which == rows::finished)
    return {state, t.name(), {of_group(t), is_processed(t), old}};
  if (what.from() != t.name())
    return {state, what.from(), {old}};
  const auto free = state.key_is_held ? unless(state.key_is_held) : state.free;
  if (what.which == rows::dead && t.has(column_role::status))
    return {state, t.name(), {of_group(t), has_dead_status(t), old}};
  source in{state, t.name(), {of_group(t), not_processed(t), old}};
  in.which.push_back(what.which == rows::in_work ? unless(free) : free);
  if (what.which == rows::ready)
    in.which.push_back(state.due);
  if (what.which == rows::delayed)
    in.which.push_back(unless(state.due ? state.due : literal("1 = 1")));
  return in;
}

/// Selects the first of the rows.
/// @param among says more of them.
statement find(const source& in, fragment among, std::string_view locking,
               std::size_t most) {
  auto conditions = in.which;
  conditions.push_back(std::move(among));
  writer w{in.state.speaks};
  w.text("SELECT ").name(in.id()).text(" FROM ").name(in.from);
  w.where(conditions).order_by({named(&in.id())});
  return w.text(" LIMIT " + std::to_string(most)).text(locking).finish();
}

/// For a statement that names its rows. IS TRUE keeps a planner from reading an
/// index of the whole queue instead of the primary key.
source by_ids_only(source in) {
  for (auto& condition : in.which)
    if (condition)
      condition = expression(&in.id(), "(?) IS TRUE", condition);
  return in;
}

/// Selects old rows in any order, so that an index of their age can find them.
statement find_unordered(const source& in, const mending& what,
                         const mending_style& how) {
  auto conditions = in.which;
  if (how.has_come != is_past && !is_standard_table(what.of.description))
    conditions.push_back(is_past(*age(what)));
  const auto& t = what.of.description;
  std::vector<fragment> order;
  if (is_standard_table(t)) {
    conditions.front() = of_group_for_range(t);
    conditions.push_back(expression(age(what), "$ >= ?", bound(meaning::id)));
    order = {named(t.find(column_role::group)), named(age(what))};
  }
  writer w{in.state.speaks};
  w.text("SELECT ").name(in.id()).text(" FROM ").name(in.from);
  w.where(conditions).order_by(order);
  w.text(" LIMIT " + std::to_string(page_for(what)));
  return w.text(how.locking).finish();
}

/// Writes FROM and WHERE of a select that locks nothing.
writer& from_rows(writer& w, const source& in, const mending& what) {
  const auto& t = what.of.description;
  w.text(" FROM ");
  if (what.which == rows::dead && !what.deletes() && in.from == t.name())
    return w.put(finished_and_unfinished(t)).where(in.which);
  return w.name(in.from).where(in.which);
}

statement find_by_any_index(const source& in, const mending& what) {
  writer w{in.state.speaks};
  from_rows(w.text("SELECT * FROM (SELECT ").name(in.id()), in, what);
  w.text(" LIMIT " + std::to_string(scan_size));
  return w.text(") AS inbox_found")
    .order_by({unindexed_id(what.of.description)})
    .finish();
}

/// In the row lock form, only a lock tells a row in work from those that wait.
statement count(const source& in, const mending& what) {
  writer w{in.state.speaks};
  if (!looks_at_locks(in.state) || what.deletes())
    return from_rows(w.text("SELECT count(*)"), in, what).finish();
  w.text(in.state.begin_free).text("SELECT ").name(in.id()).text(" FROM ");
  w.name(in.from).where(in.which).text(in.state.end_free);
  return w.text("SELECT count(*) FROM free").finish();
}

/// What a row has in the queue that it comes to, whatever it had before.
struct beginning {
  const table_column* column;
  fragment value;
};

std::vector<beginning> beginnings(const mending& what,
                                  const mending_style& how) {
  const auto& t = what.to->description;
  const bool keeps_time = what.which != rows::dead
                          && what.of.description.has(column_role::retry_after);
  std::vector<beginning> all{
    {t.find(column_role::group), bound(meaning::destination)},
    {keeps_time ? nullptr : t.find(column_role::retry_after), how.now},
    {t.find(column_role::attempt), first_attempt(t)},
    {t.find(column_role::result), literal("NULL")},
    {t.find(column_role::progress), literal("NULL")},
    {t.find(column_role::status),
     literal(inbox::detail::status_literal(t.status_values().ready))}};
  std::erase_if(all, [](const beginning& b) { return !b.column; });
  return all;
}

std::vector<statement> to_other_table(const source& in, const mending& what,
                                      const mending_style& how) {
  std::vector<table_column> columns;
  std::vector<fragment> values;
  for (const auto& c : what.columns) {
    columns.push_back({c.there});
    values.push_back([name = c.here](writer& w) { w.name(name); });
  }
  for (auto& [column, value] : beginnings(what, how)) {
    columns.push_back(*column);
    values.push_back(std::move(value));
  }
  return move_rows(in.state.speaks, {.from = in.from,
                                     .to = what.to->description.name(),
                                     .columns = std::move(columns),
                                     .values = std::move(values),
                                     .which = in.which,
                                     .keeping_ids = how.keeping_ids});
}

/// Gives rows to another group, or takes their leases off.
statement update(const source& in, const mending& what,
                 const mending_style& how) {
  std::vector<fragment> changes;
  if (what.to)
    for (auto& [column, value] : beginnings(what, how))
      changes.push_back(assign(column, std::move(value)));
  const auto& t = (what.to ? *what.to : what.of).description;
  if (!what.to)
    changes.push_back(set_status(t, t.status_values().ready));
  if (what.which == rows::dead && t.has(column_role::status))
    changes.push_back(
      assign(t.find(column_role::processed_at), literal("NULL")));
  changes.push_back(assign(t.find(column_role::locked_until),
                           literal(std::string{how.no_lease})));
  writer w{in.state.speaks};
  w.text("UPDATE ").name(in.from).set(changes).where(in.which);
  return w.finish();
}

std::vector<statement> change(source in, const mending& what,
                              const mending_style& how, std::size_t ids) {
  in.which.insert(in.which.begin(), has_one_of(what.of.description, ids));
  if (what.changes_table())
    return to_other_table(in, what, how);
  if (!what.deletes())
    return {update(in, what, how)};
  writer w{in.state.speaks};
  w.text("DELETE FROM ").name(in.from).where(in.which);
  return {w.finish()};
}

/// A redrive by id waits for the row's lock if the job may be a parent. No
/// worker has a dead job, but its last child locks the row briefly.
std::string_view locking_of_named(const mending& what,
                                  const mending_style& how) {
  const bool waits = what.which == rows::dead && !what.deletes()
                     && what.of.description.has(column_role::run_id);
  return waits ? how.locking.substr(0, how.locking.find(" SKIP LOCKED"))
               : how.locking;
}

} // namespace

fragment is_past(const table_column& c) {
  return expression(&c, "$ <= ?", bound(meaning::now));
}

expected<mending_statements> mend(const inspection& state, const mending& what,
                                  const mending_style& how) {
  return check(what, how).transform([&] {
    const auto in = find_rows(state, what, how);
    const auto* id = &in.id();
    const auto after_id = expression(id, "$ > ?", bound(meaning::id));
    const auto named_rows = by_ids_only(in);
    const auto size = page_for(what);
    mending_statements all{.count = count(in, what),
                           .first = find(in, {}, how.locking, size),
                           .next = find(in, after_id, how.locking, size),
                           .one = find(named_rows, has_id(what.of.description),
                                       locking_of_named(what, how), size),
                           .page = size,
                           .change = {},
                           .scan_first = find(in, {}, "", scan_size),
                           .scan_next = find(in, after_id, "", scan_size),
                           .some = find(named_rows,
                                        has_one_of(what.of.description, size),
                                        how.locking, size),
                           .scan_any = find_by_any_index(in, what)};
    for (const auto ids : many_ids)
      all.change.push_back({ids, change(named_rows, what, how, ids)});
    if (what.deletes())
      all.unordered = find_unordered(in, what, how);
    return all;
  });
}

} // namespace inbox::sql
