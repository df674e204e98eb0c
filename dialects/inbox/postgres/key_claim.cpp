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

fragment bound_old_keys() {
  return bound_mark(claim_start::part::old_keys, "::text[]");
}

fragment bound_old_heads() {
  return bound_mark(claim_start::part::old_heads, "::bigint[]");
}

fragment bound_floor() {
  return bound_mark(claim_start::part::floor, "::bigint");
}

/// The jobs of `libinbox_key` from an id on. An equality would let the planner
/// walk the primary key.
constexpr std::string_view key_from_id
  = "($, id) >= (libinbox_key, ?) AND $ <= libinbox_key";

/// The id from which the jobs of `libinbox_key` are read. A job below the floor
/// is no head until its key is known as an old one.
void put_floor_of_key(writer& out) {
  out.text("COALESCE((").put(bound_old_heads()).text(")[array_position(");
  out.put(bound_old_keys()).text(", libinbox_key)], ");
  out.put(bound_floor()).text(")");
}

key_terms terms_of(const table& jobs) {
  return {.jobs = &jobs,
          .is_due = postgres::is_due(jobs),
          .running_keys = running_keys(jobs),
          .has_key = expression(jobs.find(column_role::partition_key),
                                has_claim_start(jobs) ? key_from_id
                                                      : "$ >= libinbox_key",
                                put_floor_of_key),
          .names_window = true};
}

std::vector<fragment> head_columns(const key_terms& terms) {
  auto columns = due_order(*terms.jobs);
  columns.insert(
    columns.end(),
    {named(terms.jobs->find(column_role::locked_until)), named(terms.key)});
  return columns;
}

/// Each step reads one entry of the key index: the head of the next key. The
/// index passes over ids below the floor without reading their rows.
void put_heads(writer& out, const key_terms& terms) {
  auto columns = head_columns(terms);
  columns.push_back(expression(terms.key, "$ AS libinbox_key"));
  const auto above_floor = has_claim_start(*terms.jobs) ? expression(
                             &terms.jobs->id(), " AND $ >= ?", bound_floor())
                                                        : fragment{};
  const auto next_head = [&](std::string_view of_keys) {
    return select_head(terms, columns,
                       expression(terms.key, of_keys, above_floor));
  };
  out.text("inbox_heads AS ((").put(next_head("$ IS NOT NULL?"));
  out.text(") UNION ALL SELECT inbox_next.* FROM inbox_heads, LATERAL (");
  out.put(next_head("$ > inbox_heads.libinbox_key?"));
  out.text(") AS inbox_next)");
}

/// The marks pass over the jobs of old keys, so that a blocked key cannot hold
/// them back. Their heads are looked up, and go ahead of the window if they
/// sort before it.
void put_old_heads(writer& out, const key_terms& terms) {
  const auto order = due_order(*terms.jobs);
  out.text(", inbox_old AS MATERIALIZED (SELECT id AS libinbox_id, ((")
    .list(order);
  out.text(") < (SELECT ").list(order);
  out.text(" FROM inbox_window LIMIT 1)) IS NOT FALSE AS inbox_is_first");
  out.text(" FROM unnest(").put(bound_old_keys()).text(", ");
  out.put(bound_old_heads())
    .text(") AS inbox_known (libinbox_key, libinbox_head), ");
  out.text("LATERAL (")
    .put(select_head(
      terms, head_columns(terms),
      expression(terms.key, key_from_id, literal("libinbox_head"))));
  out.text(") AS inbox_next").where(is_claimable_head(terms));
  out.order_by(order).text(")");
}

void put_window(writer& out, const table& jobs, std::uint32_t size) {
  auto columns = id_and_key(jobs);
  std::vector names{literal("libinbox_id"), literal("libinbox_key")};
  if (has_claim_start(jobs))
    for (const auto& column : due_order(jobs)) {
      columns.push_back(column);
      names.push_back(column);
    }
  const auto most = " LIMIT " + std::to_string(size);
  out.text("inbox_window AS MATERIALIZED (");
  due_rows(out, jobs, columns, names, {.each = most, .all = most}, from::start);
  out.text("), ");
}

/// The server runs a part of the union only if those before it leave the claim
/// short.
void put_candidates(writer& out, const subscription& queue, std::uint32_t limit,
                    keyless others) {
  auto terms = terms_of(queue.description);
  const auto window = window_size(queue, limit);
  const bool has_floor = has_claim_start(queue.description);
  out.text("WITH RECURSIVE ");
  if (terms.running_keys) {
    out.text("inbox_running AS MATERIALIZED (").put(terms.running_keys);
    out.text("), ");
    terms.running_keys = literal("SELECT * FROM inbox_running");
  }
  put_window(out, queue.description, window);
  put_heads(out, terms);
  if (has_floor) {
    put_old_heads(out, terms);
    out.text(
      " SELECT libinbox_id FROM inbox_old WHERE inbox_is_first UNION ALL");
  }
  out.text(" SELECT libinbox_id FROM inbox_window WHERE ");
  out.put(is_claimable_in_window(terms));
  if (has_floor)
    out.text(" UNION ALL SELECT libinbox_id FROM inbox_old WHERE NOT "
             "inbox_is_first AND libinbox_id NOT IN (SELECT libinbox_id FROM "
             "inbox_window)");
  const auto heads = has_floor
                       ? expression(terms.key,
                                    " FROM (SELECT * FROM inbox_heads WHERE $ "
                                    "<> ALL (?)) AS inbox_new",
                                    bound_old_keys())
                       : literal(" FROM inbox_heads");
  out.text(" UNION ALL SELECT libinbox_id FROM (");
  out.put(select_all_claimable(terms, heads, window, others));
  out.text(") AS inbox_rest WHERE (SELECT count(*) FROM inbox_window) = ");
  out.text(std::to_string(window));
  out.text(" AND libinbox_id NOT IN (SELECT libinbox_id FROM inbox_window)");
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

/// The conditions are checked again on the newest version of a locked row. IS
/// TRUE leaves the planner only the primary key to find that row.
/// @param candidates ` FROM` ids that are called `libinbox_id`.
void select_candidates(writer& out, const table& jobs,
                       const fragment& candidates,
                       const std::vector<fragment>& columns,
                       std::string_view locking) {
  out.text("SELECT inbox_job.*").put(candidates);
  out.text(", LATERAL (SELECT ").list(columns);
  std::vector conditions{expression(&jobs.id(), "$ = libinbox_id")};
  for (auto& condition : {of_group(jobs), postgres::is_due(jobs),
                          not_processed(jobs), not_leased(jobs)})
    if (condition)
      conditions.push_back(expression(&jobs.id(), "(?) IS TRUE", condition));
  out.put(from_table(jobs)).where(conditions).text(locking);
  out.text(") AS inbox_job");
}

statement lease_claim_by_key(const inbox::dialect& speaks,
                             const subscription& queue, std::uint32_t limit,
                             keyless others) {
  const fragment ids = [&](writer& out) {
    select_by_key(out, queue, {named(&queue.description.id())}, limit, others,
                  lock_job);
    out.text(" LIMIT " + std::to_string(limit));
  };
  return lease_claim_of(speaks, queue.description, ids, /*is_by_key=*/true);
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
  out.text(
    " OFFSET 0) AS inbox_locked WHERE CASE WHEN libinbox_key IS NULL THEN "
    "TRUE ELSE pg_try_advisory_xact_lock(");
  out.put(lock_number(jobs, literal("libinbox_key::text")));
  return out.text(") END LIMIT " + std::to_string(limit)).finish();
}

} // namespace

void select_by_key(writer& out, const subscription& queue,
                   const std::vector<fragment>& columns, std::uint32_t limit,
                   keyless others, std::string_view locking) {
  const fragment candidates = [&](writer& to) {
    put_candidates(to.text(" FROM ("), queue, limit, others);
    to.text(") AS inbox_candidates");
  };
  select_candidates(out, queue.description, candidates, columns, locking);
}

statement lease_claim_of_heads(const inbox::dialect& speaks, const table& jobs,
                               const fragment& turns, const fragment& due) {
  const fragment candidates = [&](writer& to) {
    to.put(turns).text(", LATERAL (");
    to.put(select_heads_for(terms_of(jobs), due));
    to.text(" OFFSET 0) AS inbox_candidates");
  };
  const fragment ids = [&](writer& out) {
    select_candidates(out, jobs, candidates, {named(&jobs.id())}, lock_job);
  };
  return lease_claim_of(speaks, jobs, ids, /*is_by_key=*/true);
}

void put_key_claims(statement_set& set, const inbox::dialect& speaks) {
  const bool has_leases = set.description().kind() == form::lease;
  // The outbox takes turns too: two relays would check the same records.
  if (has_leases)
    set.put(event::guard, {wait_for_other_claims(speaks, set.description())});
  const auto claim = has_leases ? lease_claim_by_key : row_lock_claim_by_key;
  sql::put_key_claims(set, [&](std::uint32_t limit, keyless others) {
    return claim(speaks, set.of(), limit, others);
  });
}

} // namespace inbox::postgres
