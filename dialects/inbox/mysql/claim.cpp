#include "inbox/mysql/claim.hpp"

#include "inbox/mysql/key_claim.hpp"
#include "inbox/mysql/turns.hpp"

namespace inbox::mysql {

using namespace sql;

namespace {

/// Whether a claim finds its jobs by a subquery that takes no locks.
/// The row lock form needs that only without a claim index, where a sort would
/// lock all due jobs until the handler ends. Above READ COMMITTED, the subquery
/// would take locks itself, or begin the handler's snapshot too early.
bool reads_without_locks(const table& t, const claim_indexes& indexes) {
  const bool is_read_committed = t.opens() == transaction_mode::standard
                                 || t.opens()
                                      == transaction_mode::read_committed;
  return !indexes.id.empty()
         && (t.kind() == form::lease
             || (indexes.claim.empty() && is_read_committed));
}

statement claim(const inbox::dialect& speaks, const table& t,
                std::uint32_t limit, const claim_indexes& indexes,
                const fragment& is_ready) {
  return lock_free_jobs(speaks, t, indexes, {is_ready}, is_from_marks(t),
                        literal(std::to_string(limit)));
}

/// It also finds a job that is locked. The server plans each range anew, so it
/// has fewer marks than a claim.
statement probe(const inbox::dialect& speaks, const table& t,
                std::string_view index) {
  writer w{speaks};
  w.text("SELECT 1").put(from_index(t, index));
  w.where({of_group(t), is_from_marks(t, 3), sql::is_due(t, now(t)),
           not_processed(t), not_leased(t)});
  return w.text(" LIMIT 1").finish();
}

/// Without the upper bound, MariaDB merges an open range with its neighbours.
void put_mark_range(writer& w, const table& t, std::size_t mark) {
  using enum claim_start::part;
  const auto due = bound_mark(due_time, "", mark);
  w.text("(").put(due).text(" IS NULL OR run_at > ").put(due);
  w.text(" OR (run_at = ").put(due).text(" AND id >= ");
  w.put(bound_mark(id, ")) AND run_at <= ", mark)).put(now(t));
}

/// Writes the lease into the rows that a claim has locked. The second statement
/// finds out which rows took it, and runs only when some did not (C-162).
std::vector<statement> acquire(const inbox::dialect& speaks, const table& t) {
  const auto lease = assign(t.find(column_role::locked_until),
                            bound(placeholder::meaning::token));
  writer write{speaks};
  write.text("UPDATE ").name(t.name());
  write.set({lease, assign(t.find(column_role::attempt), next_attempt(t)),
             set_running(t)});
  write.where({has_id_in_list(t), not_leased(t)});
  writer look{speaks};
  look.text("SELECT ").name(t.id()).text(" FROM ").name(t.name());
  look.where({has_id_in_list(t), lease}); // compares as it is assigned
  return {write.finish(), look.finish()};
}

} // namespace

/// The attempt is selected as it is stored, so that the session learns the type
/// of its column.
std::vector<fragment> before_claim(const table& t) {
  std::vector<fragment> columns;
  for (const auto& c : t.claimed())
    if (c.role == column_role::locked_until)
      columns.push_back(expression(&c, "NULL AS $"));
    else if (c.role == column_role::attempt && t.attempts_from() == 0)
      columns.push_back(expression(&c, "IFNULL($, 0) AS $")); // NULL reads as 1
    else
      columns.push_back(as_claimed(t, c));
  return columns;
}

fragment from_index(const table& t, std::string_view index) {
  return [&t, index](writer& w) {
    w.text(" FROM ").name(t.name());
    if (!index.empty())
      w.text(" FORCE INDEX (").name(index).text(")");
  };
}

fragment now(const table& t) {
  return by_clock(t, placeholder::meaning::now, literal("UTC_TIMESTAMP(6)"));
}

fragment next_attempt(const table& t) {
  return sql::next_attempt(
    t, expression(t.find(column_role::attempt), "$ < ?",
                  bound(placeholder::meaning::most_attempt)));
}

fragment is_due(const table& t) {
  return sql::is_due(t, now(t));
}

/// One index range for each mark, and one for each gap between their
/// priorities. The due time ends a mark's range, so delayed jobs are not read.
/// InnoDB notices the end of a range only at a live entry, so a claim that
/// comes back short also walks the dead entries that follow.
fragment is_from_marks(const table& t, std::size_t marks) {
  if (!has_claim_start(t))
    return {};
  if (!t.has(column_role::priority))
    return [&t](writer& w) { put_mark_range(w, t, 0); };
  return [&t, marks](writer& w) {
    w.text("((").put(bound_mark(claim_start::part::reads_first_gap, " = 1"));
    for (std::size_t mark = 0; mark < marks; ++mark) {
      const auto priority = bound_mark(claim_start::part::priority, "", mark);
      w.text(" AND priority < ").put(priority);
      w.text(") OR (priority = ").put(priority).text(" AND ");
      put_mark_range(w, t, mark);
      w.text(") OR (priority > ").put(priority);
    }
    w.text("))");
  };
}

/// One condition is enough, because NULL comes first in the index as in the
/// order. Without FORCE INDEX the server may sort a table that is small beside
/// the limit, and would lock every row of it.
///
/// MariaDB keeps a lock on each row that a locking read passes in a secondary
/// index. Back-to-back claims would thus keep running jobs locked, and starve
/// their outcomes and lease extensions. So a subquery reads the index without
/// locks. The server merges it into the join, which stops at the limit.
statement lock_free_jobs(const inbox::dialect& speaks, const table& t,
                         const claim_indexes& indexes,
                         std::vector<fragment> is_ready,
                         const fragment& is_in_range, const fragment& limit) {
  is_ready.insert(is_ready.begin(), of_group(t));
  is_ready.insert(is_ready.end(), {not_processed(t), not_leased(t)});
  auto is_candidate = is_ready;
  is_candidate.insert(is_candidate.begin() + 1, is_in_range);
  writer w{speaks};
  w.text("SELECT ").list(before_claim(t));
  if (!reads_without_locks(t, indexes)) {
    w.put(from_index(t, indexes.claim));
    w.where(is_candidate).order_by(due_order(t));
  } else {
    const auto* priority = t.find(column_role::priority);
    const auto* due = t.find(column_role::retry_after);
    w.text(" FROM (SELECT ");
    w.list(std::array{expression(priority, "$ AS libinbox_priority"),
                      expression(due, "$ AS libinbox_due"),
                      expression(&t.id(), "$ AS libinbox_id")});
    w.put(from_index(t, indexes.claim)).where(is_candidate);
    w.text(") AS inbox_free STRAIGHT_JOIN ").name(t.name());
    w.text(" FORCE INDEX (").name(indexes.id).text(") ON ").name(t.id());
    w.text(" = libinbox_id").where(is_ready);
    w.order_by({expression(priority, "libinbox_priority"),
                expression(due, "libinbox_due"), literal("libinbox_id")});
  }
  return w.text(" LIMIT ").put(limit).text(" FOR UPDATE SKIP LOCKED").finish();
}

statement resumed_claim(const inbox::dialect& speaks, const table& t,
                        std::uint32_t limit, std::string_view index) {
  return claim(speaks, t, limit, {.claim = std::string{index}},
               expression(&t.id(), "$ > ?", bound(placeholder::meaning::id)));
}

void put_claims(statement_set& to, const inbox::dialect& speaks,
                const claim_indexes& indexes) {
  const auto& t = to.description();
  const auto& index = indexes.claim;
  to.put_probe(probe(speaks, t, index));
  if (t.kind() == form::advisory)
    return put_advisory(to, speaks, index);
  if (takes_turns(to.of()))
    to.put_turns(std::make_shared<turn_statements>(
      turns_of(speaks, to.of(), {.id = indexes.id})));
  if (t.is_fifo() || is_ordered(to.of()))
    to.put(event::guard, guard(speaks, to.of()));
  if (is_ordered(to.of())) {
    mysql::put_key_claims(to, speaks, index);
    return to.put_acquire(acquire(speaks, t));
  }
  sql::put_claims(to, [&](std::uint32_t limit, from begin) {
    return t.is_fifo()
             ? head_claim(speaks, t, index)
             : claim(speaks, t, limit, indexes, sql::is_due(t, now(t), begin));
  });
  if (t.kind() == form::lease)
    to.put_acquire(acquire(speaks, t));
}

} // namespace inbox::mysql
