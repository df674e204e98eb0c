#include "inbox/postgres/claim.hpp"

#include "inbox/postgres/dialect.hpp"
#include "inbox/statements/value_size.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::postgres {

using namespace sql;

namespace {

/// A column as it was before the claim wrote into it.
fragment column_before_claim(const table& t, const table_column& c) {
  switch (c.role) {
    case column_role::attempt:
      return expression(
        &c, t.kind() == form::row_lock ? "COALESCE($, ?) AS $" : "$ - 1 AS $",
        first_attempt(t));
    // The row was free, or its lease had ended.
    case column_role::locked_until: return expression(&c, "NULL AS $");
    default: return unless_deferred(t, c);
  }
}

/// One pass over the rows that nobody works on, in claim order.
void one_pass(writer& w, const table& t, const std::vector<fragment>& what,
              const fragment& due, std::string_view end) {
  w.text("SELECT ").list(what).text(" FROM ").name(t.name());
  w.where({of_group(t), due, not_processed(t), not_leased(t)});
  w.order_by(due_order(t)).text(end);
}

fragment marked_priorities() {
  return bound_mark(claim_start::part::priorities, "::integer[]");
}

/// The lowest priority in use that meets `above`. A priority with a mark counts
/// as in use, because a lookup would walk past its dead index entries. So only
/// the gap below the next such priority is searched.
/// @param passed how many marks do not meet `above`.
void next_priority(writer& w, const table& t, const fragment& above,
                   const fragment& passed) {
  const auto* priority = t.find(column_role::priority);
  const fragment marked = [&](writer& to) {
    to.text("(").put(marked_priorities()).text(")[").put(passed).text(" + 1]");
  };
  w.text("COALESCE((SELECT ").name(*priority).text(" FROM ").name(t.name());
  w.where({of_group(t), above,
           expression(priority, "$ < COALESCE(?, 2147483648)", marked),
           not_processed(t)});
  w.order_by({named(priority)}).text(" LIMIT 1), ").put(marked).text(")");
}

/// Selects the priorities in use, lazily and from the lowest.
void put_priorities(writer& w, const table& t) {
  w.text("WITH RECURSIVE inbox_priorities (libinbox_priority) AS (SELECT ");
  next_priority(w, t, {}, literal("0"));
  w.text(" UNION ALL SELECT ");
  next_priority(
    w, t, expression(t.find(column_role::priority), "$ > libinbox_priority"),
    expression(&t.id(), "width_bucket(libinbox_priority, ?)",
               marked_priorities()));
  w.text(" FROM inbox_priorities WHERE libinbox_priority IS NOT NULL)");
}

/// The job is due, and not before the mark with that number, if there is one.
fragment is_due_from_mark(const table& t, fragment mark) {
  return [&t, mark = std::move(mark)](writer& w) {
    using enum claim_start::part;
    w.text("(run_at, id) >= (COALESCE((");
    w.put(bound_mark(due_times, "::timestamptz[])[")).put(mark);
    w.text("], '-infinity'), COALESCE((");
    w.put(bound_mark(ids, "::bigint[])[")).put(mark);
    w.text("], '" + std::to_string(lowest_id) + "')) AND ");
    w.put(has_come(t, now(t), from::start));
  };
}

/// One pass for each priority, from the lowest, until the limit is reached.
/// Within a priority, the due time bounds the index, so delayed jobs and
/// sleeping workflows are not read. Neither column may be NULL.
void pass_by_priority(writer& w, const table& t,
                      const std::vector<fragment>& what,
                      const std::vector<fragment>& names,
                      const pass_ends& ends) {
  const auto* priority = t.find(column_role::priority);
  const auto mark = expression(priority, "array_position(?, libinbox_priority)",
                               marked_priorities());
  put_priorities(w, t);
  w.text(" SELECT ").list(names).text(" FROM inbox_priorities, LATERAL (");
  one_pass(w, t, what,
           expression(priority, "$ = libinbox_priority AND ?",
                      is_due_from_mark(t, mark)),
           ends.each);
  w.text(") AS due").text(ends.all);
}

/// Takes at most so many rows, and locks them. A weaker lock would let other
/// claims take them, too. A stronger one would keep a handler from writing rows
/// that refer to its own (F01).
pass_ends locking(std::uint32_t limit) {
  const auto most = " LIMIT " + std::to_string(limit);
  return {most + " FOR NO KEY UPDATE SKIP LOCKED", most};
}

/// The claim order, with rows without a due time first wherever the index has
/// them.
std::vector<fragment> delivery_order(const table& t) {
  auto keys = due_order(t);
  if (const auto* due = t.find(column_role::retry_after))
    keys[1] = expression(due, "$ NULLS FIRST");
  return keys;
}

/// Converting this to a `tid` is how a query raises an error.
constexpr std::string_view partition_error = "'libinbox met a partition: '";

/// An UPDATE gives rows back in no order, and so they are sorted in the end.
statement update_and_return(writer& w, const table& t, const fragment& which,
                            bool is_by_key = false) {
  w.text("claimed AS (UPDATE ").name(t.name());
  w.set({assign(t.find(column_role::locked_until),
                bound(placeholder::meaning::token)),
         assign(t.find(column_role::attempt), next_attempt(w.speaks(), t)),
         set_running(t),
         is_by_key && is_standard_table(t)
           ? literal("key_claimed = partition_key IS NOT NULL")
           : fragment{}});
  w.text(" WHERE ")
    .put(which)
    .text(" RETURNING ")
    .list(postgres::before_claim(t));
  w.text(") SELECT ").names(t.claimed()).text(" FROM claimed");
  return w.order_by(is_by_key ? due_order(t) : delivery_order(t)).finish();
}

} // namespace

std::vector<fragment> before_claim(const table& t) {
  std::vector<fragment> columns;
  for (const auto& c : t.claimed())
    columns.push_back(column_before_claim(t, c));
  return columns;
}

fragment is_due(const table& t) {
  return sql::is_due(t, now(t));
}

/// One condition, `retry_after IS NULL OR ..`, bounds no index: each poll would
/// read every delayed row. So there are two passes over the same index. The
/// second runs only for what the first leaves over, since LIMIT stops asking
/// for rows. A priority puts rows of both passes between each other, and then
/// takes one condition after all; a row without a due time comes last among
/// those of its priority.
void due_rows(writer& w, const table& t, const std::vector<fragment>& what,
              const std::vector<fragment>& names, const pass_ends& ends,
              from begin) {
  if (t.is_fifo())
    return due_head(w, t, what, ends.each);
  if (is_standard_table(t))
    return pass_by_priority(w, t, what, names, ends);
  if (has_claim_start(t))
    return one_pass(w, t, what, is_due_from_mark(t, literal("1")), ends.each);
  const auto* due = t.find(column_role::retry_after);
  if (!due || t.has(column_role::priority))
    return one_pass(w, t, what, is_due(t), ends.each);
  // Each pass is a subquery, because a part of a UNION cannot lock.
  w.text("SELECT ").list(names).text(" FROM (");
  one_pass(w, t, what, expression(due, "$ IS NULL"), ends.each);
  w.text(") AS undated UNION ALL SELECT ").list(names).text(" FROM (");
  one_pass(w, t, what, has_come(t, now(t), begin), ends.each);
  w.text(") AS due").text(ends.all);
}

fragment now(const table& t) {
  return by_clock(t, placeholder::meaning::now,
                  literal("statement_timestamp()"));
}

fragment next_attempt(const inbox::dialect& speaks, const table& t) {
  // Citus refuses pg_column_size here, so a column of unknown size stops at the
  // first maximum that it meets.
  if (speaks.is_for_citus())
    return sql::next_attempt(
      t, expression(t.find(column_role::attempt),
                    is_standard_table(t)
                      ? "$ < 2147483647"
                      : "$ NOT IN (32767, 2147483647, 9223372036854775807)"));
  return sql::next_attempt(
    t, expression(t.find(column_role::attempt),
                  "$ < CASE pg_column_size($) WHEN 2 THEN 32767 "
                  "WHEN 4 THEN 2147483647 ELSE 9223372036854775807 END"));
}

/// The locking select is an array, which the server evaluates once whatever the
/// plan: a claim never takes more rows than its limit (B01). Rows are found
/// again by their ctid, which takes no second search of an index.
statement lease_claim(const inbox::dialect& speaks, const table& t,
                      std::uint32_t limit, from begin) {
  // The rows of a shard have another tableoid than their table.
  if (speaks.is_for_citus())
    return lease_claim_of(speaks, t, [&](writer& to) {
      due_rows(to, t, {named(&t.id())}, {named(&t.id())}, locking(limit),
               begin);
    });
  const auto is_own = "tableoid = " + quoted_text(speaks.quote_table(t.name()))
                      + "::regclass";
  const fragment checked_address = [&](writer& to) {
    to.text("CASE WHEN ").text(is_own).text(" THEN ctid ELSE (");
    to.text(partition_error).text(" || tableoid)::tid END AS ctid");
  };
  writer w{speaks};
  w.text("WITH ");
  return update_and_return(w, t, [&](writer& to) {
    to.text(is_own).text(" AND ctid = ANY(ARRAY(");
    due_rows(to, t, {checked_address}, {literal("ctid")}, locking(limit),
             begin);
    to.text("))");
  });
}

statement lease_claim_of(const inbox::dialect& speaks, const table& t,
                         const fragment& locked, bool is_by_key) {
  writer w{speaks};
  return update_and_return(w.text("WITH "), t,
                           expression(&t.id(), "$ = ANY(ARRAY(?))", locked),
                           is_by_key);
}

bool is_single_table_claim(const statement& claim) {
  return claim.text.find(partition_error) != std::string::npos;
}

/// IS TRUE keeps the pairs a filter. As a join, they might take the place of
/// the scan by ctid.
statement partitioned_lease_claim(const inbox::dialect& speaks, const table& t,
                                  std::uint32_t limit, from begin) {
  const std::vector address{literal("tableoid"), literal("ctid")};
  writer w{speaks};
  w.text("WITH inbox_picked AS MATERIALIZED (");
  due_rows(w, t, address, address, locking(limit), begin);
  w.text("), ");
  return update_and_return(
    w, t,
    literal("ctid = ANY(ARRAY(SELECT ctid FROM inbox_picked)) AND ((tableoid, "
            "ctid) IN (SELECT tableoid, ctid FROM inbox_picked)) IS TRUE"));
}

/// It also finds a row that somebody has locked to work on it.
statement probe(const inbox::dialect& speaks, const table& t) {
  writer w{speaks};
  const std::vector one{literal("1")};
  due_rows(w, t, one, one, {" LIMIT 1", " LIMIT 1"}, from::start);
  return w.finish();
}

statement row_lock_claim(const inbox::dialect& speaks, const table& t,
                         std::uint32_t limit, from begin) {
  writer w{speaks};
  std::vector<fragment> names;
  for (const auto& c : t.claimed())
    names.push_back(named(&c));
  due_rows(w, t, before_claim(t), names, locking(limit), begin);
  return w.finish();
}

statement resumed_claim(const inbox::dialect& speaks, const table& t,
                        std::uint32_t limit) {
  writer w{speaks};
  one_pass(w, t, before_claim(t),
           expression(&t.id(), "$ > ?", bound(placeholder::meaning::id)),
           locking(limit).each);
  return w.finish();
}

} // namespace inbox::postgres
