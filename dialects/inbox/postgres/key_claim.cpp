#include "inbox/postgres/key_claim.hpp"

#include "inbox/postgres/claim.hpp"
#include "inbox/table/outbox_tables.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::postgres {

using namespace sql;

namespace {

constexpr std::string_view lock_job = " FOR NO KEY UPDATE SKIP LOCKED";

/// Whether a job that commits late waits for the lease of a later job of its
/// key. The standard outbox saves the index that this needs: the two records
/// have no defined order, and all others of the key wait for both.
bool waits_for_leases(const table& jobs) {
  return jobs.kind() == form::lease && !is_standard_outbox(jobs);
}

/// The ORDER BY makes the planner take the index of leases even while its
/// statistics say that the table is empty.
fragment running_keys(const table& jobs) {
  const auto* until = jobs.find(column_role::locked_until);
  const auto is_leased = expression(until, "$ > ?",
                                    bound(placeholder::meaning::now));
  if (!waits_for_leases(jobs))
    return {};
  if (is_standard_table(jobs))
    return select_running_keys(jobs, [is_leased](writer& out) {
      out.text(claimed_by_key).text(" AND ").put(is_leased);
    });
  return [&jobs, until, is_leased](writer& out) {
    out.put(select_running_keys(jobs, is_leased)).order_by({named(until)});
  };
}

key_terms terms_of(const table& jobs) {
  return {.jobs = &jobs,
          .key = jobs.find(column_role::partition_key),
          .from_keys = from_table(jobs),
          .from_due = from_table(jobs),
          .is_due = postgres::is_due(jobs),
          .is_free = not_leased(jobs),
          .running_keys = running_keys(jobs)};
}

/// Each step reads one entry of the key index: the head of the next key.
void put_heads(writer& out, const key_terms& terms) {
  auto columns = due_order(*terms.jobs);
  columns.insert(columns.end(),
                 {named(terms.jobs->find(column_role::locked_until)),
                  named(terms.key), expression(terms.key, "$ AS inbox_key")});
  out.text("inbox_heads AS ((");
  out.put(select_head(terms, columns, "$ IS NOT NULL"));
  out.text(") UNION ALL SELECT inbox_next.* FROM inbox_heads, LATERAL (");
  out.put(select_head(terms, columns, "$ > inbox_heads.inbox_key"));
  out.text(") AS inbox_next)");
}

/// The server runs the second part of the union only if the first one leaves
/// the claim short.
void put_candidates(writer& out, const subscription& queue, std::uint32_t limit,
                    keyless others) {
  const auto terms = terms_of(queue.description);
  const auto window = window_size(queue, limit);
  const auto most = " LIMIT " + std::to_string(window);
  out.text("WITH RECURSIVE inbox_window AS MATERIALIZED (");
  due_rows(out, queue.description, id_and_key(queue.description),
           {literal("inbox_id"), literal("inbox_key")},
           {.each = most, .all = most}, from::start);
  put_heads(out.text("), "), terms);
  out.text(" SELECT inbox_id FROM inbox_window WHERE ");
  out.put(is_claimable_in_window(terms, "$ >= inbox_key"));
  out.text(" UNION ALL SELECT inbox_id FROM (");
  out.put(
    select_all_claimable(terms, literal(" FROM inbox_heads"), window, others));
  out.text(") AS inbox_rest WHERE (SELECT count(*) FROM inbox_window) = ");
  out.text(std::to_string(window));
  out.text(" AND inbox_id NOT IN (SELECT inbox_id FROM inbox_window)");
}

/// The number of an advisory lock on a text, within the queue.
fragment lock_number(const table& jobs, fragment text) {
  return [&jobs, text = std::move(text)](writer& out) {
    out.text("hashtextextended('ordered:' || ");
    if (jobs.has(column_role::group))
      out.bind(placeholder::meaning::group).text("::text || ':' || ");
    out.put(text).text(", ");
    out.text(quoted_text(out.speaks().quote_table(jobs.name())));
    out.text("::regclass::oid::bigint)");
  };
}

/// Waits until the previous claim of the queue has committed. The claim that
/// follows in the same transaction then sees its leases.
statement wait_for_other_claims(const inbox::dialect& speaks,
                                const table& jobs) {
  writer out{speaks};
  out.text("SELECT 1 FROM pg_advisory_xact_lock(");
  return out.put(lock_number(jobs, literal("''"))).text(")").finish();
}

statement lease_claim_by_key(const inbox::dialect& speaks,
                             const subscription& queue, std::uint32_t limit,
                             keyless others) {
  const auto& jobs = queue.description;
  writer out{speaks};
  out.text("WITH claimed AS (UPDATE ").name(jobs.name());
  out.set({assign(jobs.find(column_role::locked_until),
                  bound(placeholder::meaning::token)),
           assign(jobs.find(column_role::attempt), next_attempt(jobs)),
           set_running(jobs),
           is_standard_table(jobs)
             ? literal("key_claimed = partition_key IS NOT NULL")
             : fragment{}});
  out.text(" WHERE ").name(jobs.id()).text(" = ANY(ARRAY(");
  select_by_key(out, queue, {named(&jobs.id())}, limit, others, lock_job);
  out.text(" LIMIT " + std::to_string(limit) + ")) RETURNING ");
  out.list(before_claim(jobs)).text(") SELECT ").names(jobs.claimed());
  return out.text(" FROM claimed").order_by(due_order(jobs)).finish();
}

/// The key stays locked until the job's transaction ends. OFFSET 0 makes the
/// server lock the key only once it has locked the row.
statement row_lock_claim_by_key(const inbox::dialect& speaks,
                                const subscription& queue, std::uint32_t limit,
                                keyless others) {
  const auto& jobs = queue.description;
  auto columns = before_claim(jobs);
  columns.push_back(id_and_key(jobs).back());
  writer out{speaks};
  out.text("SELECT ").names(jobs.claimed()).text(" FROM (");
  select_by_key(out, queue, columns, limit, others, lock_job);
  out.text(" OFFSET 0) AS inbox_locked WHERE CASE WHEN inbox_key IS NULL THEN "
           "TRUE ELSE pg_try_advisory_xact_lock(");
  out.put(lock_number(jobs, literal("inbox_key::text")));
  return out.text(") END LIMIT " + std::to_string(limit)).finish();
}

} // namespace

/// The conditions are checked again on the newest version of a locked row. IS
/// TRUE leaves the planner only the primary key to find that row.
void select_by_key(writer& out, const subscription& queue,
                   const std::vector<fragment>& columns, std::uint32_t limit,
                   keyless others, std::string_view locking) {
  const auto& jobs = queue.description;
  out.text("SELECT inbox_job.* FROM (");
  put_candidates(out, queue, limit, others);
  out.text(") AS inbox_candidates, LATERAL (SELECT ").list(columns);
  std::vector conditions{expression(&jobs.id(), "$ = inbox_id")};
  for (auto& condition : {of_group(jobs), postgres::is_due(jobs),
                          not_processed(jobs), not_leased(jobs)})
    if (condition)
      conditions.push_back(expression(&jobs.id(), "(?) IS TRUE", condition));
  out.put(from_table(jobs)).where(conditions).text(locking);
  out.text(") AS inbox_job");
}

void put_key_claims(statement_set& set, const inbox::dialect& speaks) {
  const bool has_leases = set.description().kind() == form::lease;
  if (waits_for_leases(set.description()))
    set.put(event::guard, {wait_for_other_claims(speaks, set.description())});
  const auto claim = has_leases ? lease_claim_by_key : row_lock_claim_by_key;
  sql::put_key_claims(set, [&](std::uint32_t limit, keyless others) {
    return claim(speaks, set.of(), limit, others);
  });
}

} // namespace inbox::postgres
