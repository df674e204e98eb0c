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
/// A key whose text cannot be indexed goes into an array instead. The empty
/// array stands for NULL, and sorts first.
fragment indexed_key(const subscription& queue) {
  const auto& jobs = queue.description;
  const auto* key = jobs.find(column_role::partition_key);
  if (!queue.native_key_type.empty())
    return expression(key, "(CASE WHEN $ IS NULL THEN '{}' ELSE ARRAY[$] END)");
  return expression(key, is_standard_table(jobs)
                           ? "(COALESCE('k' || $::text, ''))"
                           : "(COALESCE('k' || rtrim($::text), ''))");
}

/// What the index has for the jobs without a key.
fragment indexed_null(const subscription& queue) {
  return literal(queue.native_key_type.empty() ? "''" : "'{}'");
}

/// What the index has for the key with that text, which is not NULL.
fragment indexed_text(const subscription& queue, fragment text) {
  return [&queue, text = std::move(text)](writer& out) {
    if (!queue.native_key_type.empty())
      out.text("ARRAY[").put(text).text("::" + queue.native_key_type + "]");
    else if (is_standard_table(queue.description))
      out.text("'k' || (").put(text).text(")");
    else
      out.text("'k' || rtrim(").put(text).text(")");
  };
}

/// What the index has for `inbox_name`, which may be NULL.
void put_indexed_name(const subscription& queue, writer& out) {
  const auto key = indexed_text(queue, literal("inbox_name"));
  if (!queue.native_key_type.empty())
    out.text("CASE WHEN inbox_name IS NULL THEN '{}' ELSE ")
      .put(key)
      .text(" END");
  else if (is_standard_table(queue.description))
    out.text("COALESCE('k' || inbox_name, '')");
  else
    out.text("COALESCE(").put(key).text(", '')");
}

/// With the key in it, only the index of turns has this order.
std::vector<fragment> turn_order(const subscription& queue) {
  const auto& jobs = queue.description;
  auto order = key_and_due_order(jobs);
  order[0] = indexed_key(queue);
  if (!is_standard_table(jobs))
    order[2] = expression(jobs.find(column_role::retry_after), "$ NULLS FIRST");
  return order;
}

key_terms turn_terms(const table& jobs) {
  return {.jobs = &jobs,
          .is_due = is_standard_table(jobs)
                      ? has_come(jobs, now(jobs), from::start)
                      : postgres::is_due(jobs)};
}

void put_turn_rows(const subscription& queue, writer& out) {
  using enum turn_part;
  put_indexed_name(queue, out.text(" FROM (SELECT *, "));
  out.text(" AS libinbox_turn FROM unnest(");
  out.list(std::array{
    bound_turn(key, "::text[]"), bound_turn(jobs, "::bigint[]"),
    bound_turn(priority, "::bigint[]"), bound_turn(due, "::timestamptz[]"),
    bound_turn(id, "::bigint[]")});
  out.text(") AS inbox_bound (inbox_name, libinbox_share, libinbox_priority, "
           "libinbox_time, libinbox_from)) AS inbox_turns");
}

/// Selects `columns` of the jobs of one turn.
fragment select_turn(const subscription& queue, std::vector<fragment> columns) {
  const auto& jobs = queue.description;
  const fragment of_key = [&queue, &jobs](writer& out) {
    if (is_standard_table(jobs))
      out.text("(")
        .list(turn_order(queue))
        .text(") >= (libinbox_turn, libinbox_priority, libinbox_time, "
              "libinbox_from)");
    else
      out.put(indexed_key(queue)).text(" >= libinbox_turn");
    out.text(" AND ").put(indexed_key(queue)).text(" <= libinbox_turn");
  };
  return [select = select_free_jobs(turn_terms(jobs), std::move(columns),
                                    of_key, turn_order(queue))](writer& out) {
    out.put(select).text(" LIMIT libinbox_share");
  };
}

statement claim_for_turns(const inbox::dialect& speaks,
                          const subscription& queue) {
  const auto& jobs = queue.description;
  if (is_ordered(queue))
    return lease_claim_of_heads(
      speaks, jobs, std::bind_front(put_turn_rows, std::cref(queue)),
      select_turn(queue, id_and_key(jobs)));
  return lease_claim_of(speaks, jobs, [&queue, &jobs](writer& out) {
    put_turn_rows(queue, out.text("SELECT inbox_job.*"));
    out.text(", LATERAL (").put(select_turn(queue, {named(&jobs.id())}));
    out.text(" FOR NO KEY UPDATE SKIP LOCKED) AS inbox_job");
  });
}

statement preview_of_turns(const inbox::dialect& speaks,
                           const subscription& queue) {
  const auto& jobs = queue.description;
  writer out{speaks};
  put_turn_rows(queue, out.text("SELECT inbox_job.*"));
  out.text(", LATERAL (").put(select_turn(queue, key_and_due_order(jobs)));
  return out.text(") AS inbox_job").finish();
}

/// Each step of the recursion reads the first due job of the next key.
/// @param after the indexed key that the scan begins after; may be empty.
statement scan_by_key(const inbox::dialect& speaks, const subscription& queue,
                      const fragment& after) {
  const auto& jobs = queue.description;
  auto columns = key_and_due_order(jobs);
  columns.push_back([&queue](writer& out) {
    out.put(indexed_key(queue)).text(" AS libinbox_turn");
  });
  const auto first_job_after = [&](const fragment& key) {
    const fragment is_later = [&queue, key](writer& out) {
      out.put(indexed_key(queue)).text(" > ").put(key);
    };
    return select_free_jobs(turn_terms(jobs), columns,
                            key ? is_later : fragment{}, turn_order(queue));
  };
  writer out{speaks};
  out.text("WITH RECURSIVE inbox_keys AS ((").put(first_job_after(after));
  out.text(
    " LIMIT 1) UNION ALL SELECT inbox_next.* FROM inbox_keys, LATERAL (");
  out.put(first_job_after(literal("inbox_keys.libinbox_turn")));
  out.text(" LIMIT 1) AS inbox_next) SELECT * FROM inbox_keys LIMIT ");
  return out.put(bound_turn(turn_part::jobs, "::bigint")).finish();
}

/// The index has a spare name on a partition, or if its own was taken.
void put_turn_index(turn_statements& turns, const inbox::dialect& speaks,
                    const subscription& queue) {
  const auto& jobs = queue.description;
  auto columns = turn_order(queue);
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
  const auto bound_key = indexed_text(queue,
                                      bound_turn(turn_part::key, "::text"));
  turn_statements turns{
    .takes_arrays = true,
    .claim = claim_for_turns(speaks, queue),
    .scans = {scan_by_key(speaks, queue, {}),
              scan_by_key(speaks, queue, indexed_null(queue)),
              scan_by_key(speaks, queue, bound_key)},
    .preview = preview_of_turns(speaks, queue)};
  put_turn_index(turns, speaks, queue);
  return turns;
}

} // namespace inbox::postgres
