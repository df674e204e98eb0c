#include "inbox/postgres/turns.hpp"

#include "inbox/postgres/claim.hpp"
#include "inbox/postgres/key_claim.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::postgres {

using namespace sql;

namespace {

/// The key as the index has it: as text of any type, and never NULL, so that
/// one comparison also finds the jobs without a key.
/// A column of type char(n) is read with spaces that the cast removes, so keys
/// of other tables than the standard one are trimmed.
fragment indexed_key(const table& jobs) {
  return expression(jobs.find(column_role::partition_key),
                    is_standard_table(jobs)
                      ? "(COALESCE('k' || $::text, ''))"
                      : "(COALESCE('k' || rtrim($::text), ''))");
}

/// With the key in it, only the index of turns has this order.
std::vector<fragment> turn_order(const table& jobs) {
  auto order = key_and_due_order(jobs);
  order[0] = indexed_key(jobs);
  if (!is_standard_table(jobs))
    order[2] = expression(jobs.find(column_role::retry_after), "$ NULLS FIRST");
  return order;
}

key_terms turn_terms(const table& jobs) {
  return {.jobs = &jobs,
          .key = jobs.find(column_role::partition_key),
          .from_keys = {},
          .from_due = from_table(jobs),
          .is_due = is_standard_table(jobs)
                      ? has_come(jobs, now(jobs), from::start)
                      : postgres::is_due(jobs),
          .is_free = not_leased(jobs),
          .running_keys = {}};
}

void put_turn_rows(const table& of, writer& out) {
  using enum turn_part;
  out.text(" FROM (SELECT *, COALESCE('k' || ");
  out.text(is_standard_table(of) ? "inbox_name" : "rtrim(inbox_name)");
  out.text(", '') AS inbox_turn");
  out.text(" FROM unnest(");
  out.list(std::array{
    bound_turn(key, "::text[]"), bound_turn(jobs, "::bigint[]"),
    bound_turn(priority, "::bigint[]"), bound_turn(due, "::timestamptz[]"),
    bound_turn(id, "::bigint[]")});
  out.text(") AS inbox_bound (inbox_name, inbox_share, inbox_priority, "
           "inbox_time, inbox_from)) AS inbox_turns");
}

/// Selects `columns` of the jobs of one turn.
fragment select_turn(const table& jobs, std::vector<fragment> columns) {
  const fragment of_key = [&jobs](writer& out) {
    if (is_standard_table(jobs))
      out.text("(")
        .list(turn_order(jobs))
        .text(") >= (inbox_turn, inbox_priority, inbox_time, inbox_from)");
    else
      out.put(indexed_key(jobs)).text(" >= inbox_turn");
    out.text(" AND ").put(indexed_key(jobs)).text(" <= inbox_turn");
  };
  return [select = select_free_jobs(turn_terms(jobs), std::move(columns),
                                    of_key, turn_order(jobs))](writer& out) {
    out.put(select).text(" LIMIT inbox_share");
  };
}

statement claim_for_turns(const inbox::dialect& speaks,
                          const subscription& queue) {
  const auto& jobs = queue.description;
  if (is_ordered(queue))
    return lease_claim_of_heads(speaks, jobs,
                                std::bind_front(put_turn_rows, std::cref(jobs)),
                                select_turn(jobs, id_and_key(jobs)));
  return lease_claim_of(speaks, jobs, [&jobs](writer& out) {
    put_turn_rows(jobs, out.text("SELECT inbox_job.*"));
    out.text(", LATERAL (").put(select_turn(jobs, {named(&jobs.id())}));
    out.text(" FOR NO KEY UPDATE SKIP LOCKED) AS inbox_job");
  });
}

statement preview_of_turns(const inbox::dialect& speaks, const table& jobs) {
  writer out{speaks};
  put_turn_rows(jobs, out.text("SELECT inbox_job.*"));
  out.text(", LATERAL (").put(select_turn(jobs, key_and_due_order(jobs)));
  return out.text(") AS inbox_job").finish();
}

/// Each step of the recursion reads the first due job of the next key.
/// @param after the indexed key that the scan begins after; may be empty.
statement scan_by_key(const inbox::dialect& speaks, const table& jobs,
                      const fragment& after) {
  auto columns = key_and_due_order(jobs);
  columns.push_back([&jobs](writer& out) {
    out.put(indexed_key(jobs)).text(" AS inbox_turn");
  });
  const auto first_job_after = [&](const fragment& key) {
    const fragment is_later = [&jobs, key](writer& out) {
      out.put(indexed_key(jobs)).text(" > ").put(key);
    };
    return select_free_jobs(turn_terms(jobs), columns,
                            key ? is_later : fragment{}, turn_order(jobs));
  };
  writer out{speaks};
  out.text("WITH RECURSIVE inbox_keys AS ((").put(first_job_after(after));
  out.text(
    " LIMIT 1) UNION ALL SELECT inbox_next.* FROM inbox_keys, LATERAL (");
  out.put(first_job_after(literal("inbox_keys.inbox_turn")));
  out.text(" LIMIT 1) AS inbox_next) SELECT * FROM inbox_keys LIMIT ");
  return out.put(bound_turn(turn_part::jobs, "::bigint")).finish();
}

/// The index has a spare name on a partition, or if its own was taken.
void put_turn_index(turn_statements& turns, const inbox::dialect& speaks,
                    const table& jobs) {
  auto columns = turn_order(jobs);
  columns.insert(columns.begin(), named(jobs.find(column_role::group)));
  const auto name = turn_index_name(jobs);
  const auto table = speaks.quote_table(jobs.name());
  turns.index.columns = column_list(speaks, columns);
  turns.index.find = "SELECT 1 FROM pg_index JOIN pg_class AS i ON i.oid = "
                     "indexrelid WHERE indisvalid AND indrelid = to_regclass("
                     + quoted_text(table)
                     + ") AND (relname = " + quoted_text(name)
                     + " OR relname ~ '^inbox_[0-9]+_turns$')";
  writer create{speaks};
  create.text("CREATE INDEX CONCURRENTLY IF NOT EXISTS ").name(name);
  create.text(" ON " + table + " (" + turns.index.columns + ")");
  turns.index.create
    = create.where({indexed_as_unfinished(jobs)}).text(";").finish().text;
}

} // namespace

turn_statements turns_of(const inbox::dialect& speaks,
                         const subscription& queue) {
  const auto& jobs = queue.description;
  const fragment bound_key = [&jobs](writer& out) {
    out.text(is_standard_table(jobs) ? "'k' || (" : "'k' || rtrim(");
    out.put(bound_turn(turn_part::key, "::text")).text(")");
  };
  turn_statements turns{.takes_arrays = true,
                        .claim = claim_for_turns(speaks, queue),
                        .scans = {scan_by_key(speaks, jobs, {}),
                                  scan_by_key(speaks, jobs, literal("''")),
                                  scan_by_key(speaks, jobs, bound_key)},
                        .preview = preview_of_turns(speaks, jobs)};
  put_turn_index(turns, speaks, jobs);
  return turns;
}

} // namespace inbox::postgres
