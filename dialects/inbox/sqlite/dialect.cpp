#include "inbox/sqlite/dialect.hpp"

#include "inbox/sql/build.hpp"
#include "inbox/sql/claims.hpp"
#include "inbox/sql/fifo.hpp"
#include "inbox/sql/inspect.hpp"
#include "inbox/sql/lists.hpp"
#include "inbox/sql/lock_key.hpp"
#include "inbox/sql/mend.hpp"
#include "inbox/sql/unique_rows.hpp"
#include "inbox/sqlite/due_times.hpp"
#include "inbox/sqlite/key_claim.hpp"
#include "inbox/sqlite/surveyor.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::sqlite {

using namespace sql;

namespace {

/// The attempt as a claim reports it: one less than the claim will store. A
/// missing attempt counts as that of a new row, and the largest integer cannot
/// grow. A value that is no integer stays for the decode policy to find.
fragment reported(const table& t, const table_column& c) {
  return expression(&c,
                    "CASE WHEN $ IS NULL THEN ? "
                    "WHEN $ = 9223372036854775807 THEN 9223372036854775806 "
                    "ELSE $ END AS $",
                    first_attempt(t));
}

/// CAST finds out whether the attempt is an integer. typeof() would, too, but
/// it is a function and so may fail. SQLite then copies every page that an
/// UPDATE of many rows changes.
fragment next_attempt(const table& t) {
  return sql::next_attempt(
    t, expression(t.find(column_role::attempt),
                  "$ = CAST($ AS INTEGER) AND $ < 9223372036854775807"));
}

/// The row still has the attempt that its delivery was given. When the attempt
/// does not read, the session binds NULL, and the lease end alone tells who
/// holds the row.
fragment has_count(const table& t) {
  if (t.kind() != form::lease)
    return {};
  return expression(t.find(column_role::attempt), "$ IS ifnull(?, $)",
                    bound(placeholder::meaning::held_attempt));
}

/// @param due is selected in place of the due time, if it is given.
std::vector<fragment> before_claim(const table& t, const fragment& due) {
  std::vector<fragment> columns;
  for (const auto& c : t.claimed())
    if (c.role == column_role::attempt)
      columns.push_back(reported(t, c));
    else
      columns.push_back(
        due && c.role == column_role::retry_after ? due : as_claimed(t, c));
  return columns;
}

fragment key_of(const table& t) {
  return lock_key(t, {.quote = quoted_text,
                      .column =
                        [](writer& w, const std::string& column) {
                          w.text("ifnull(").name(column).text(", '')");
                        },
                      .between = " || ",
                      .begin = "CAST(",
                      .end = " AS TEXT)"});
}

/// The columns of a row and, in the advisory form, its key behind them.
std::vector<fragment> selected(const table& t, const fragment& due) {
  auto columns = before_claim(t, due);
  if (t.kind() == form::advisory)
    columns.push_back(
      [&t](writer& w) { w.put(key_of(t)).text(" AS inbox_lock_key"); });
  return columns;
}

/// Nobody works on the row or, in a FIFO group, on any row of it. One writer at
/// a time needs no guard beside it.
fragment is_to_be_had(const table& t) {
  if (!t.is_fifo())
    return is_free(t);
  return none_leased(t, expression(t.find(column_role::locked_until),
                                   "$ IS NOT NULL AND NOT ?", is_free(t)));
}

/// The row has the first priority of all that wait in its FIFO group. Among
/// those of one priority the due ones come first, so that this and the order
/// are enough to find the group's first row.
fragment has_first_priority(const table& t) {
  const auto* priority = t.find(column_role::priority);
  if (!t.is_fifo())
    return {};
  return expression(priority, "$ IS (?)", [&t, priority](writer& w) {
    w.text("SELECT ").name(*priority).text(" FROM ").name(t.name());
    w.where({of_group(t), not_processed(t)});
    w.order_by({named(priority)}).text(" LIMIT 1");
  });
}

writer& select_waiting(writer& w, const table& t, const fragment& due) {
  w.text("SELECT ").list(selected(t, {})).text(" FROM ").name(t.name());
  return w.where({of_group(t), has_first_priority(t), due, not_processed(t),
                  is_to_be_had(t)});
}

/// One condition with an OR would bound no index, and each poll would read
/// every delayed row. So there are three selects, which SQLite merges row by
/// row as they are read. The last one is the one that most rows come from,
/// since merging costs least there. There is no LIMIT, for which SQLite would
/// build a tree in each claim: the session reads as many rows as it wants. Rows
/// without a due time are due, and come first.
statement merged_claim(const inbox::dialect& speaks, const table& t,
                       from begin) {
  writer w{speaks};
  select_waiting(w, t, has_no_due_time(t)).text(" UNION ALL SELECT ");
  w.list(selected(t, plain_due_time(t))).text(" FROM ").put(due_apart(t));
  w.where({is_to_be_had(t)}).text(" UNION ALL ");
  select_waiting(w, t, is_due_by_text(t, begin)).order_by(sql::due_order(t));
  return w.finish();
}

/// A priority would put rows of the three selects between each other. One walk
/// of the index is the better plan then.
statement claim(const inbox::dialect& speaks, const table& t, from begin) {
  const bool has_times = t.has(column_role::retry_after);
  if (has_times && !t.has(column_role::priority))
    return merged_claim(speaks, t, begin);
  writer w{speaks};
  if (is_standard_table(t))
    w.text("SELECT ").list(selected(t, {})).put(from_due_by_priority(t));
  else
    select_waiting(w, t, has_times ? is_due(t) : fragment{})
      .order_by(sql::due_order(t));
  return w.text(" LIMIT ").bind(placeholder::meaning::limit).finish();
}

/// The row was free when this transaction selected it, and the transaction
/// keeps others out. So it is enough not to take it twice. The condition of the
/// claim uses functions, which may fail. SQLite would then copy every page that
/// the UPDATE changes, and the claim would take a third longer.
fragment not_taken_yet(const table& t) {
  return expression(t.find(column_role::locked_until), "$ IS NOT ?",
                    bound(placeholder::meaning::token));
}

/// Takes rows by their ids, since UPDATE .. IN (SELECT ..) RETURNING builds a
/// tree for each claim. This is 3.8 times as fast for one row, and equal from
/// ten rows on. In the advisory form the key holds the row, and only the
/// attempt is written.
statement acquire(const inbox::dialect& speaks, const table& t) {
  writer w{speaks};
  w.text("UPDATE ").name(t.name());
  w.set({assign(t.find(column_role::locked_until),
                bound(placeholder::meaning::token)),
         assign(t.find(column_role::attempt), next_attempt(t)),
         set_running(t)});
  return w.where({has_id_in_list(t), not_taken_yet(t)}).finish();
}

spelling spell(const inbox::dialect& speaks, const table& t) {
  return {.speaks = speaks,
          .of = t,
          .held = {has_id_in_list(t), has_token(t), has_count(t)},
          .now = bound(placeholder::meaning::now),
          .due_later = bound(placeholder::meaning::retry_at),
          .next_attempt = next_attempt(t),
          .locking = "",
          .no_lease = "NULL", // an UPDATE knows no DEFAULT there
          .history = {.begin = "substr(ifnull(",
                      .behind_old = ", '')",
                      .between = " || ",
                      .end = " || char(10), -",
                      .now = "strftime('%Y-%m-%dT%H:%M:%SZ', 'now')"}};
}

/// A claim only selects.
statement probe(const inbox::dialect& speaks, const table& t) {
  auto made = claim(speaks, t, from::start);
  made.text = "SELECT 1 FROM (" + made.text + ") LIMIT 1";
  return made;
}

void put_claims(statement_set& to, const inbox::dialect& speaks) {
  const auto& t = to.description();
  to.put_probe(probe(speaks, t));
  if (takes_turns(to.of()))
    to.put_turns(std::make_shared<turn_statements>(
      turns_of(speaks, to.of(), selected(t, {}))));
  if (is_ordered(to.of()))
    sqlite::put_key_claims(to, speaks, selected(t, {}));
  else
    to.put_claim({t.is_fifo() ? 1U : 0U, claim(speaks, t, from::start),
                  can_begin_at_mark(t)
                    ? std::optional{claim(speaks, t, from::mark)}
                    : std::nullopt});
  // In the advisory form there is nothing to write where attempts are not
  // counted.
  if (t.kind() == form::lease || t.has(column_role::attempt)
      || t.has(column_role::status))
    to.put_acquire({acquire(speaks, t)});
  else
    to.put_acquire({});
}

mending_style by_hand() {
  return {.now = bound(placeholder::meaning::now),
          .has_come = has_come,
          .locking = "",
          .no_lease = "NULL"};
}

expected<void> check_form(const table& t) {
  if (t.kind() != form::row_lock)
    return {};
  return refuse(errc::unsupported_form,
                "SQLite locks whole files, never rows; add a locked_until "
                "column for the lease form, or a lock_key");
}

} // namespace

std::string dialect::quote(std::string_view identifier) const {
  // SQLite takes an unknown name in double quotes for a text. A column that is
  // misspelt would then match no row instead of failing (C-030).
  return quoted(identifier, '`');
}

expected<std::string> dialect::begin(const table& t) const {
  switch (t.opens()) {
    case transaction_mode::standard: return "BEGIN";
    case transaction_mode::deferred: return "BEGIN DEFERRED";
    case transaction_mode::immediate: return "BEGIN IMMEDIATE";
    case transaction_mode::exclusive: return "BEGIN EXCLUSIVE";
    default: break;
  }
  return refuse(errc::unsupported_opening,
                "SQLite has no isolation level "
                  + std::string{to_string(t.opens())}
                  + "; choose deferred, immediate or exclusive");
}

expected<shared_statements> dialect::build(const subscription& s) const {
  return sql::build(
    s, {.allowed = check_form(s.description).and_then([&] {
          return begin(s.description).transform([](const std::string&) {});
        }),
        .put_claims = [this](statement_set& to) { put_claims(to, *this); },
        .how = spell(*this, s.description)});
}

/// SQLite refuses a key that is there, and the transaction goes on.
expected<unique_row_statements>
dialect::insert_unique(const table& t,
                       std::span<const std::uint16_t> columns) const {
  return insert(t, columns, 1).transform([&](statement s) {
    return sql::insert_unique(*this, t, std::move(s), by_hand(),
                              spell(*this, t).history, is_free(t));
  });
}

/// In a savepoint each insert copies the pages that it begins on, and so fewer
/// inserts are faster. Above 200 rows this makes no difference. SQLite takes
/// 32766 placeholders by default (https://www.sqlite.org/limits.html).
std::size_t dialect::insert_limit(std::size_t columns) const noexcept {
  constexpr std::size_t most_rows = 200;
  constexpr std::size_t most_placeholders = 32'766;
  return columns == 0 ? 1 : std::min(most_rows, most_placeholders / columns);
}

std::optional<statement> dialect::find_unreadable_time(const table& t) const {
  if (!t.has(column_role::retry_after))
    return std::nullopt;
  return find_unreadable(*this, t);
}

std::string dialect::table_lookup(const table_name& t) const {
  writer w{*this};
  w.text(
    "SELECT s, name, CASE s WHEN 'main' THEN '' ELSE s || '.' END || name, "
    "1, 0 FROM (SELECT lower(");
  w.text(quoted_text(t.schema().empty() ? "main" : t.schema()))
    .text(") AS s), ");
  w.text(schema_prefix(*this, t));
  w.text("sqlite_schema WHERE type = 'table' AND name = ");
  return w.text(quoted_text(t.name())).text(" COLLATE NOCASE").finish().text;
}

expected<mending_statements> dialect::mend(const mending& what) const {
  return sql::mend(inspect(what.of), what, by_hand());
}

} // namespace inbox::sqlite
