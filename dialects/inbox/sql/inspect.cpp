#include "inbox/sql/inspect.hpp"

#include <utility>

#include "inbox/decisions/expiry.hpp"
#include "inbox/sql/claims.hpp"
#include "inbox/sql/key_counts.hpp"
#include "inbox/sql/key_order.hpp"
#include "inbox/sql/search.hpp"
#include "inbox/statements/plan_hints.hpp"
#include "inbox/table/detail/status_values.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::sql {

namespace {

const table& table_of(const inspection& how) {
  return how.of.description;
}

/// A list has the same columns whatever the table has.
fragment or_null(fragment value) {
  return value ? std::move(value) : literal("NULL");
}

/// The ids of the first due rows in claim order, or of all, and how long each
/// has been due.
void due_rows(writer& w, const inspection& how,
              std::optional<std::uint32_t> first) {
  const auto& t = table_of(how);
  w.text("SELECT ").name(t.id()).text(", ").put(or_null(how.age));
  w.text(" AS inbox_age FROM ").name(t.name());
  w.where({of_group(t), how.due, not_processed(t), how.after});
  if (first)
    w.order_by(how.order).text(" LIMIT " + std::to_string(*first));
}

/// Reads the due rows that nobody has locked, as the table "free".
void free_rows(writer& w, const inspection& how,
               std::optional<std::uint32_t> first = {}) {
  if (!looks_at_locks(how))
    return;
  w.text(how.begin_free);
  due_rows(w, how, first);
  w.text(how.end_free);
}

/// Tells due rows that are free from those in work.
fragment due_state(const inspection& how) {
  const auto& t = table_of(how);
  if (how.key_is_held)
    return expression(&t.id(), "CASE WHEN ? THEN 'in-work' ELSE 'ready' END",
                      how.key_is_held);
  if (!looks_at_locks(how))
    return literal("'ready'");
  return expression(&t.id(), "CASE WHEN $ IN (SELECT $ FROM free) "
                             "THEN 'ready' ELSE 'in-work' END");
}

/// Leaves out dead letters, and rows with a status that the queue does not
/// know.
fragment has_listed_status(const table& t) {
  auto statuses = inbox::detail::all_statuses(t.status_values());
  std::erase(statuses, t.status_values().dead);
  return has_status(t, statuses);
}

/// The job was processed without success. Without a status, only the error of
/// an expired job shows that.
fragment was_discarded(const table& t) {
  const auto& status = t.status_values().discarded;
  if (t.has(column_role::status))
    return status.is_null() || status == t.status_values().done
             ? fragment{}
             : has_status(t, {status});
  if (!t.has(column_role::processed_at) || !t.has(column_role::last_error))
    return {};
  return [&t](writer& out) {
    out.put(was_processed(t))
      .text(" AND ")
      .name(*t.find(column_role::last_error));
    out.text(" LIKE '").text(expired_prefix).text("%, before it could start%'");
  };
}

/// The state as text. A due time that does not read makes its condition NULL,
/// and so the row is delayed.
fragment state(const inspection& how, bool names_discarded = true) {
  return [&how, names_discarded](writer& w) {
    const auto& t = table_of(how);
    w.text("CASE");
    if (const auto is_discarded = was_discarded(t);
        is_discarded && names_discarded)
      w.text(" WHEN ").put(is_discarded).text(" THEN 'discarded'");
    if (const auto is_finished = was_processed(t))
      w.text(" WHEN ").put(is_finished).text(" THEN 'processed'");
    w.put(expression(t.find(column_role::locked_until),
                     " WHEN NOT ? THEN 'in-work'", how.free));
    // CASE wants a condition also where every row is due.
    w.text(" WHEN ").put(how.due ? how.due : literal("1 = 1"));
    w.text(" THEN ").put(due_state(how)).text(" ELSE 'delayed' END");
  };
}

/// The lease, unless it has ended.
fragment lease(const inspection& how) {
  return or_null(expression(table_of(how).find(column_role::locked_until),
                            "CASE WHEN NOT ? THEN $ END", how.free));
}

/// A missing attempt counts as that of a new row, as it does in a claim.
fragment attempt(const table& t) {
  return or_null(expression(t.find(column_role::attempt), "COALESCE($, ?)",
                            first_attempt(t)));
}

/// The columns of a row that is listed.
std::vector<fragment> listed(const inspection& how, fragment state,
                             fragment lease) {
  const auto& t = table_of(how);
  const auto at = [&t](column_role role) {
    return or_null(named(t.find(role)));
  };
  return {named(&t.id()),
          at(column_role::group),
          std::move(state),
          attempt(t),
          at(column_role::retry_after),
          std::move(lease),
          at(column_role::processed_at),
          at(column_role::last_error)};
}

/// Where the dead letters lie.
writer& from_dead(writer& w, const inspection& how) {
  const auto& t = table_of(how);
  w.text(" FROM ");
  if (const auto target = how.of.dead_letter_table())
    return w.name(*target).where({how.after});
  return w.put(finished_and_unfinished(t))
    .where({is_dead_here(t),
            t.has(column_role::status) ? fragment{} : not_processed(t),
            how.after});
}

/// Conditions that together cover a table. The standard table's indexes on the
/// queue hold either unfinished or finished jobs, so a count reads both in turn
/// instead of the jobs of all queues.
std::vector<fragment> indexed_parts(const table& t) {
  if (!is_standard_table(t))
    return {fragment{}};
  const auto* finished = t.find(column_role::processed_at);
  return {expression(finished, "$ IS NULL"),
          expression(finished, "$ IS NOT NULL")};
}

statement count_in_parts(const inspection& how, const fragment& which) {
  const auto& t = table_of(how);
  writer w{how.speaks};
  std::string_view before = "SELECT ";
  for (const auto& part : indexed_parts(t)) {
    w.text(std::exchange(before, " + ")).text("(SELECT count(*) FROM ");
    w.name(t.name()).where({of_group(t), which, part}).text(")");
  }
  return w.finish();
}

/// Counts the rows that meet a condition.
statement count_where(const inspection& how, const fragment& which,
                      const std::vector<fragment>& parts = {fragment{}}) {
  const auto& t = table_of(how);
  writer w{how.speaks};
  free_rows(w, how);
  w.text("SELECT state, attempt, count(*), max(age) FROM (");
  std::string_view before = "SELECT ";
  for (const auto& part : parts) {
    w.text(std::exchange(before, " UNION ALL SELECT "));
    w.put(state(how)).text(" AS state, ");
    w.put(attempt(t)).text(" AS attempt, ");
    w.put(or_null(how.age)).text(" AS age FROM ");
    w.name(t.name()).where({of_group(t), which, part});
  }
  return w.text(") AS seen GROUP BY state, attempt").finish();
}

/// Lists the rows that meet a condition.
/// @param free how many free rows there may be among them; any number without.
statement list_where(const inspection& how, const std::vector<fragment>& which,
                     const std::vector<fragment>& order, std::uint32_t limit,
                     std::optional<std::uint32_t> free,
                     const fragment& from = {}) {
  const auto& t = table_of(how);
  const fragment its_state = [&](writer& w) {
    w.put(state(how)).text(" AS inbox_state");
  };
  auto conditions = which;
  conditions.insert(conditions.begin(), {of_group(t), how.after});
  writer w{how.speaks};
  free_rows(w, how, free);
  w.text("SELECT ").list(listed(how, its_state, lease(how)));
  from ? w.text(" FROM ").put(from) : w.put(from_table(t));
  w.where(conditions);
  w.order_by(order).text(" LIMIT " + std::to_string(limit));
  return w.finish();
}

/// Counts the rows in work among the first due ones, in the row lock form, and
/// tells how long the oldest free one has been due.
statement count_locked(const inspection& how, std::uint32_t first) {
  const auto& id = table_of(how).id();
  writer w{how.speaks};
  free_rows(w, how, first);
  w.text("SELECT count(*), (SELECT max(inbox_age) FROM free) FROM (");
  due_rows(w, how, first);
  w.text(") AS head WHERE ").name(id).text(" NOT IN (SELECT ");
  return w.name(id).text(" FROM free)").finish();
}

statement count_processed(const inspection& how) {
  const auto& t = table_of(how);
  if (is_standard_table(t))
    return count_in_parts(how, was_processed(t));
  writer w{how.speaks};
  w.text("SELECT count(*) FROM ").name(t.name());
  return w.where({of_group(t), was_processed(t)}).finish();
}

/// Finds one row, or one dead letter, with every column.
statement find_one(const inspection& how, bool is_dead) {
  const auto& t = table_of(how);
  const auto apart = is_dead ? how.of.dead_letter_table() : std::nullopt;
  writer w{how.speaks};
  w.text("SELECT * FROM ").name(apart.value_or(t.name()));
  w.where({has_id(t),
           apart     ? fragment{}
           : is_dead ? is_dead_here(t)
                     : of_group(t),
           expression(is_dead ? nullptr : t.find(column_role::status),
                      "(?) IS NOT TRUE", has_dead_status(t))});
  return w.finish();
}

std::optional<statement> count_dead(const inspection& how) {
  if (!how.of.has_dead_letters())
    return std::nullopt;
  if (is_standard_table(table_of(how)))
    return count_in_parts(how, has_dead_status(table_of(how)));
  writer w{how.speaks};
  return from_dead(w.text("SELECT count(*)"), how).finish();
}

std::optional<statement> list_dead(const inspection& how, std::uint32_t limit,
                                   bool by_id = false) {
  if (!how.of.has_dead_letters())
    return std::nullopt;
  writer w{how.speaks};
  // Nobody works on a dead letter, and so none has a lease.
  w.text("SELECT ").list(listed(how, literal("'dead'"), literal("NULL")));
  from_dead(w, how);
  // In a group they have the claims' index.
  const auto& t = table_of(how);
  w.order_by(by_id || how.of.dead_letter_table() ? std::vector{named(&t.id())}
                                                 : due_order(t));
  return w.text(" LIMIT " + std::to_string(limit)).finish();
}

statement list_rows(const inspection& how, std::optional<job_state> only,
                    std::uint32_t limit, const fragment& from = {}) {
  std::vector<fragment> which;
  // Its state says so, too, but not to a planner that looks for an index.
  if (only && only != job_state::processed)
    which.push_back(not_processed(table_of(how)));
  else
    which.push_back(has_listed_status(table_of(how)));
  if (only == job_state::delayed)
    which.push_back(how.later);
  if (only)
    which.push_back(is_in_state(how, *only));
  // As many rows as are listed are enough, unless the free ones are left out.
  const bool lists_free = !only || only == job_state::ready;
  return list_where(how, which, how.order, limit,
                    lists_free ? std::optional{limit} : std::nullopt, from);
}

/// The job is due and, in a FIFO group or with `ordered_by_key`, the first: the
/// others wait for that.
fragment may_be_claimed(const inspection& how) {
  const auto& t = table_of(how);
  if (how.due && is_ordered(how.of))
    return [&how, &t](writer& w) {
      w.put(how.due).text(" AND ").put(is_first_of_key(t));
    };
  if (!how.due || !t.is_fifo())
    return how.due;
  return [&how, &t](writer& w) {
    w.put(how.due).text(" AND ").name(t.id()).text(" = (SELECT ").name(t.id());
    w.text(" FROM ").name(t.name()).where({of_group(t), not_processed(t)});
    w.order_by(how.order).text(" LIMIT 1)");
  };
}

statement find_work(const inspection& how) {
  const auto& t = table_of(how);
  const auto due = may_be_claimed(how);
  fragment wanted = due;
  if (how.due && t.has(column_role::locked_until))
    wanted = [&](writer& w) {
      w.text("(").put(due).text(" OR NOT ").put(how.free).text(")");
    };
  writer w{how.speaks};
  w.text("SELECT 1 FROM ").name(t.name());
  w.where({of_group(t), wanted, not_processed(t)});
  if (is_standard_table(t)) // or Postgres may hope to find one in the history
    w.order_by(due_order(t));
  return w.text(" LIMIT 1").finish();
}

/// Finds the next group by the claims' index, so the table's size is
/// irrelevant.
statement next_group(const inspection& how) {
  const auto& t = table_of(how);
  const auto* group = t.find(column_role::group);
  writer w{how.speaks};
  w.text("SELECT ").put(named(group)).text(" FROM ").name(t.name());
  w.where({expression(group, "$ > ?", bound(placeholder::meaning::group)),
           not_processed(t)});
  return w.order_by({named(group)}).text(" LIMIT 1").finish();
}

expected<statement> list_jobs(inspection how, const admin_query& what) {
  if (what.by_id)
    how.order = {named(&table_of(how).id())};
  const bool sorts_finished = !what.by_id
                              && (!what.state
                                  || what.state == job_state::processed);
  if (what.state != job_state::dead)
    return list_rows(how, what.state, what.limit,
                     sorts_finished ? finished_and_unfinished(table_of(how))
                                    : fragment{});
  if (auto dead = list_dead(how, what.limit, what.by_id))
    return *dead;
  return refuse(
    errc::declaration,
    "the queue has no dead letters; set dead_letter and max_attempts");
}

} // namespace

fragment is_in_state(const inspection& queue, job_state wanted) {
  return [&queue, wanted](writer& w) {
    w.put(state(queue, false))
      .text(" = '" + std::string{to_string(wanted)} + "'");
  };
}

/// No claim takes a row that has a processed_at, so it counts as finished even
/// if its status says ready.
fragment was_processed(const table& t) {
  const auto* mark = t.find(column_role::processed_at);
  if (!t.has(column_role::status))
    return expression(mark, "$ IS NOT NULL");
  if (!mark)
    return has_finished_status(t);
  return [&t, mark](writer& w) {
    w.text("(").put(has_finished_status(t)).text(" OR (");
    w.put(expression(mark, "$ IS NOT NULL AND ?", has_unfinished_status(t)));
    w.text("))");
  };
}

fragment is_dead_here(const table& t) {
  if (!t.has(column_role::status))
    return of_destination(t);
  return [&t](writer& w) {
    if (const auto group = of_group(t))
      w.put(group).text(" AND ");
    w.put(has_dead_status(t));
  };
}

statement list_with_columns(const inspection& queue, bool dead_letters,
                            const std::vector<fragment>& more) {
  const auto& t = table_of(queue);
  auto columns = dead_letters
                   ? listed(queue, literal("'dead'"), literal("NULL"))
                   : listed(queue, state(queue), lease(queue));
  columns.insert(columns.end(), more.begin(), more.end());
  writer w{queue.speaks};
  // The ids must choose the index: that of finished jobs has the whole history.
  if (dead_letters && is_standard_table(t) && !queue.of.dead_letter_table()) {
    w.text("SELECT ").list(columns).text(" FROM ").name(t.name());
    return w.where({queue.after, as_filter(is_dead_here(t))}).finish();
  }
  if (dead_letters)
    return from_dead(w.text("SELECT ").list(columns), queue).finish();
  free_rows(w, queue);
  w.text("SELECT ").list(columns).text(" FROM ").name(t.name());
  return w.where({queue.after, of_group(t), has_listed_status(t)}).finish();
}

bool looks_at_locks(const inspection& how) {
  return table_of(how).kind() == form::row_lock && how.tells_locked
         && !how.of.settings.workers_by_key;
}

expected<statement> administer(inspection how, const admin_query& what,
                               const record_style& style) {
  using enum admin_query::kind;
  if (what.after_id && !what.search)
    how.after = expression(&table_of(how).id(), "$ > ?",
                           bound(placeholder::meaning::id));
  switch (what.what) {
    case count_jobs:
      return count_where(how, has_listed_status(table_of(how)),
                         indexed_parts(table_of(how)));
    case list_jobs: return sql::list_jobs(how, what);
    case find_work: return sql::find_work(how);
    case next_group: return sql::next_group(how);
    case scan_jobs: return scan_statement(how, what);
    case preview_jobs: return preview_statement(how, what);
    case count_keys: return count_keys_statement(how, false);
    case count_ordered_keys: return count_keys_statement(how, true);
    case make_due: return make_due_statement(how);
    default: return administer_records(how.speaks, table_of(how), what, style);
  }
}

look_statements look(const inspection& how) {
  constexpr auto page = look_statements::page;
  constexpr auto first = look_statements::first;
  const auto& t = table_of(how);
  auto quick = how; // the way that the claims' index goes
  quick.order = due_order(t);
  auto quiet = quick;
  quiet.tells_locked = false;
  look_statements all{.count_unfinished = count_where(quiet, not_processed(t)),
                      .count_dead = count_dead(how),
                      .list_first = list_where(quick, {not_processed(t)},
                                               quick.order, first, first),
                      .list_dead = list_dead(how, page),
                      .find_row = find_one(how, false)};
  if (looks_at_locks(how))
    all.count_locked = count_locked(quick, page);
  if (t.has(column_role::retry_after))
    all.list_delayed = list_rows(quiet, job_state::delayed, page);
  if (was_processed(t)) {
    all.count_processed = count_processed(how);
    all.list_processed = list_where(quiet, {was_processed(t)},
                                    {expression(&t.id(), "$ DESC")}, page, {});
  }
  if (all.list_dead)
    all.find_dead = find_one(how, true);
  return all;
}

std::unexpected<failure> missing_table(const table_name& t) {
  return std::unexpected(
    failure{errc::schema, "there is no such table"}.on_table(t.qualified()));
}

} // namespace inbox::sql
