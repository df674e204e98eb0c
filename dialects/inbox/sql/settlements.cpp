#include "inbox/sql/settlements.hpp"

#include <algorithm>

namespace inbox::sql {

namespace {

/// Ends a settlement by its conditions and, where the database gives them back,
/// by the ids.
statement finish(writer& w, const spelling& how) {
  w.where(how.held);
  if (how.returns_ids)
    w.text(" RETURNING ").name(how.of.id());
  return w.finish();
}

statement settle(const spelling& how,
                 const std::vector<fragment>& assignments) {
  writer w{how.speaks};
  w.text("UPDATE ").name(how.of.name()).set(assignments);
  return finish(w, how);
}

fragment no_lease(const spelling& how) {
  return assign(how.of.find(column_role::locked_until),
                literal(std::string{how.no_lease}));
}

/// Writes why the delivery failed; NULL when nobody said.
fragment last_error(const table& t) {
  return assign(t.find(column_role::last_error),
                bound(placeholder::meaning::error));
}

fragment history(const spelling& how) {
  return assign(how.of.find(column_role::history),
                longer_history(how.of, how.history));
}

/// The row lock form counts an attempt when it is repeated. The other forms
/// have counted it with the claim.
fragment count_again(const spelling& how) {
  if (how.of.kind() != form::row_lock)
    return {};
  return assign(how.of.find(column_role::attempt), how.next_attempt);
}

/// A column that counts from 0 holds the attempts made, so the row lock form
/// counts a job's last attempt there, too.
fragment count_last(const spelling& how) {
  return how.of.attempts_from() == 0 ? count_again(how) : fragment{};
}

fragment set_ready(const table& t) {
  return set_status(t, t.status_values().ready);
}

statement deletion(const spelling& how) {
  writer w{how.speaks};
  w.text("DELETE FROM ").name(how.of.name());
  return finish(w, how);
}

/// Marks the row as finished where the table has a column for it, and deletes
/// it otherwise (C-039).
/// @param why what is written of a failure.
statement finished(const spelling& how, const value& status,
                   const std::vector<fragment>& why = {}) {
  const auto* mark = how.of.find(column_role::processed_at);
  if (mark || how.of.has(column_role::status)) {
    std::vector changes{set_status(how.of, status), assign(mark, how.now),
                        no_lease(how)};
    changes.insert(changes.end(), why.begin(), why.end());
    changes.push_back(count_last(how));
    return settle(how, changes);
  }
  return deletion(how);
}

/// Takes back what the claim has counted.
fragment uncount(const spelling& how) {
  if (how.of.kind() == form::row_lock)
    return {};
  const auto* c = how.of.find(column_role::attempt);
  return assign(c, expression(c, "$ - 1"));
}

/// Back into the queue, due later.
statement put_off(const spelling& how, const fragment& attempt,
                  const fragment& history = {}) {
  return settle(
    how, {history, assign(how.of.find(column_role::retry_after), how.due_later),
          no_lease(how), attempt, last_error(how.of), set_ready(how.of)});
}

statement read_back(const spelling& how, std::string_view locking) {
  writer w{how.speaks};
  w.text("SELECT ").name(how.of.id()).text(" FROM ").name(how.of.name());
  return w.where(how.held).text(locking).finish();
}

/// A locked row must not delay the extension of the others.
statement extension_of(spelling how) {
  if (how.held_and_unlocked)
    how.held = how.held_and_unlocked(how);
  return settle(how, {assign(how.of.find(column_role::locked_until),
                             bound(placeholder::meaning::token))});
}

/// @param any_status finds a held row whose status a custom statement changed.
void put_lease(statement_set& to, const spelling& how,
               const spelling& any_status) {
  const auto& t = how.of;
  to.put(event::release,
         {settle(how, {no_lease(how), uncount(how), set_ready(t)})});
  to.put(event::extend, {extension_of(how)});
  to.put(event::held, {read_back(how, how.locking)});
  if (!how.locking.empty()) {
    to.put(event::try_lock,
           {read_back(how, std::string{how.locking} + " SKIP LOCKED")});
    to.put(event::peek, {read_back(how, "")});
  }
  const auto leaves_lease = [&to](event e) { return !to.checks_hold(e); };
  if (std::ranges::any_of(custom_events, leaves_lease))
    to.put(event::clear_lease,
           {settle(any_status, {no_lease(how), reset_running(t)})});
}

std::vector<statement> to_table(const spelling& how, const subscription& s) {
  if (how.move_at_once)
    return {how.move_at_once(how, s)};
  const auto target = *s.dead_letter_table();
  const auto from = [&how](writer& w) { w.name(how.of.name()); };
  return move_rows(how.speaks, {.from = how.of.name(),
                                .to = target,
                                .columns = moved_columns(s),
                                .values = moved_values(how, s, from),
                                .which = how.held});
}

void put_dead_letter(statement_set& to, const spelling& how) {
  const auto& t = how.of;
  if (t.has(column_role::status))
    to.put(event::dead_letter, {finished(how, t.status_values().dead,
                                         {history(how), last_error(t)})});
  else if (to.of().dead_letter_table())
    to.put(event::dead_letter, to_table(how, to.of()));
  else if (const auto* group = t.find(column_role::group))
    to.put(
      event::dead_letter,
      {settle(how,
              {assign(group, bound(placeholder::meaning::destination)),
               no_lease(how), history(how), last_error(t), count_last(how)})});
}

} // namespace

void put_settlements(statement_set& to, const spelling& any_status) {
  // The application may give a running job another status, which then stays.
  auto how = any_status;
  how.held.push_back(keeps_unfinished_status(how.of));
  const auto& t = how.of;
  const auto& statuses = t.status_values();
  const auto& discarded = statuses.discarded.is_null() ? statuses.dead
                                                       : statuses.discarded;
  to.put(event::ack,
         {to.of().settings.delete_when_done ? deletion(how)
                                            : finished(how, statuses.done)});
  to.put(event::discard,
         {finished(how, discarded, {history(how), last_error(t)})});
  // Where nothing has to be written, the row returns when its transaction ends
  // or its key is unlocked (C-051, C-077).
  if (t.kind() == form::lease || t.has(column_role::last_error)
      || t.has(column_role::history) || t.has(column_role::status)
      || (t.kind() == form::row_lock && t.has(column_role::attempt)))
    to.put(event::retry,
           {settle(how, {history(how), no_lease(how), count_again(how),
                         last_error(t), set_ready(t)})});
  if (t.has(column_role::retry_after)) {
    to.put(event::retry_after, {put_off(how, count_again(how), history(how))});
    to.put(event::snooze, {put_off(how, uncount(how))});
  }
  put_dead_letter(to, how);
  if (t.kind() == form::lease)
    put_lease(to, how, any_status);
  if (t.kind() == form::advisory
      && (t.has(column_role::attempt) || t.has(column_role::status)))
    to.put(event::release, {settle(how, {uncount(how), set_ready(t)})});
}

std::vector<statement> move_rows(const dialect& speaks, const row_move& how) {
  writer copy{speaks};
  copy.text("INSERT INTO ").name(how.to).text(" (").names(how.columns);
  copy.text(")").text(how.keeping_ids).text(" SELECT ").list(how.values);
  copy.text(" FROM ").name(how.from).where(how.which);
  writer remove{speaks};
  remove.text("DELETE FROM ").name(how.from).where(how.which);
  return {copy.finish(), remove.finish()};
}

std::vector<table_column> moved_columns(const subscription& s) {
  const auto& t = s.description;
  std::vector<table_column> moved;
  std::ranges::copy_if(
    t.stored(), std::back_inserter(moved), [&s](const table_column& c) {
      const auto& found = s.moved.columns;
      return c.role != column_role::locked_until
             && (found.empty()
                 || std::ranges::find(found, c.name) != found.end());
    });
  for (const auto& name : s.moved.columns)
    if (std::ranges::find(moved, name, &table_column::name) == moved.end())
      moved.push_back({name});
  return moved;
}

std::vector<fragment> moved_values(const spelling& how, const subscription& s,
                                   const fragment& from) {
  std::vector<fragment> values;
  for (const auto& c : moved_columns(s))
    if (c.role == column_role::id && s.moved.next_free_id)
      values.push_back([c, from, to = *s.dead_letter_table()](writer& w) {
        w.text("CASE WHEN EXISTS (SELECT 1 FROM ").name(to);
        w.text(" AS inbox_dead WHERE inbox_dead.").name(c).text(" = ");
        w.put(from).text(".").name(c).text(") THEN (SELECT MAX(").name(c);
        w.text(") + 1 FROM ").name(to).text(") ELSE ").name(c).text(" END");
      });
    else if (c.role == column_role::last_error)
      values.push_back(bound(placeholder::meaning::error));
    else if (c.role == column_role::history)
      values.push_back(longer_history(how.of, how.history));
    else if (c.role == column_role::attempt && count_last(how))
      values.push_back(how.next_attempt);
    else
      values.push_back([c](writer& w) { w.name(c); });
  return values;
}

} // namespace inbox::sql
