#include "inbox/sqlite/key_claim.hpp"

#include "inbox/sqlite/due_times.hpp"
#include "inbox/sqlite/surveyor.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::sqlite {

using namespace sql;

namespace {

/// The comparison with the lowest number stands for IS NOT NULL. Unlike that,
/// it makes the planner prefer the index of leases.
key_terms terms_of(const table& jobs) {
  return {
    .jobs = &jobs,
    .is_due = jobs.has(column_role::retry_after) ? sqlite::is_due(jobs)
                                                 : fragment{},
    .is_free = is_free(jobs),
    .running_keys = select_running_keys(
      jobs, expression(jobs.find(column_role::locked_until),
                       "$ BETWEEN -1e999 AND x'ff' AND NOT ?", is_free(jobs))),
    .names_window = true};
}

/// Joins the jobs whose ids are in `libinbox_id`.
fragment join_jobs(const table& jobs) {
  return [&jobs](writer& out) {
    out.text(" CROSS JOIN ").name(jobs.name());
    out.text(" ON ").name(jobs.id()).text(" = libinbox_id");
  };
}

void put_window(writer& out, const key_terms& terms, std::uint32_t size) {
  const auto& jobs = *terms.jobs;
  out.text("inbox_window AS MATERIALIZED (SELECT ").list(id_and_key(jobs));
  if (is_standard_table(jobs))
    out.put(from_due_by_priority(jobs));
  else
    out.put(terms.from_due)
      .where({of_group(jobs), terms.is_due, not_processed(jobs), terms.is_free})
      .order_by(sql::due_order(jobs));
  out.text(" LIMIT " + std::to_string(size) + ")");
}

/// Each step reads the head of the next key.
void put_heads(writer& out, const key_terms& terms, const fragment& only_if) {
  const auto& jobs = *terms.jobs;
  const auto is_next_head = [&](std::string_view of_keys) {
    return expression(
      &jobs.id(), "$ = (?)",
      select_head(terms, {named(&jobs.id())}, expression(terms.key, of_keys)));
  };
  out.text("inbox_heads AS (SELECT ").list(id_and_key(jobs));
  out.put(from_table(jobs)).where({only_if, is_next_head("$ IS NOT NULL")});
  out.text(" UNION ALL SELECT ").list(id_and_key(jobs));
  out.text(" FROM inbox_heads CROSS JOIN ").name(jobs.name()).text(" ON ");
  out.put(is_next_head("$ > inbox_heads.libinbox_key")).text(")");
}

statement claim_by_key(const inbox::dialect& speaks, const subscription& queue,
                       const std::vector<fragment>& columns,
                       std::uint32_t limit, keyless others) {
  const auto& jobs = queue.description;
  const auto terms = terms_of(jobs);
  const auto window = window_size(queue, limit);
  const auto is_full = literal("(SELECT count(*) FROM inbox_window) = "
                               + std::to_string(window));
  const fragment heads = [&jobs](writer& to) {
    to.text(" FROM inbox_heads").put(join_jobs(jobs));
  };
  writer out{speaks};
  put_window(out.text("WITH RECURSIVE "), terms, window);
  put_heads(out.text(", "), terms, is_full);
  out.text(" SELECT ").list(columns).text(" FROM inbox_window");
  out.put(join_jobs(jobs));
  out.where({is_claimable_in_window(terms)});
  out.text(" UNION ALL SELECT ").list(columns).text(" FROM (");
  out.put(select_all_claimable(terms, heads, window, others, is_full));
  out.text(")").put(join_jobs(jobs));
  out.text(" WHERE libinbox_id NOT IN (SELECT libinbox_id FROM inbox_window)");
  return out.finish();
}

index_advice turn_index(const inbox::dialect& speaks, const table& jobs) {
  auto columns = key_and_due_order(jobs);
  columns.insert(columns.begin(), named(jobs.find(column_role::group)));
  const auto list = column_list(speaks, columns);
  const auto prefix = schema_prefix(speaks, jobs.name());
  const auto name = turn_index_name(jobs);
  writer create{speaks};
  create.text("CREATE INDEX IF NOT EXISTS " + prefix).name(name).text(" ON ");
  create.name(jobs.name().name()).text(" (" + list + ")");
  create.where({indexed_as_unfinished(jobs)}).text(";");
  return {.columns = list,
          .find = "SELECT 1 FROM " + prefix
                  + "sqlite_schema WHERE type = 'index' AND tbl_name = "
                  + quoted_text(jobs.name().name())
                  + " COLLATE NOCASE AND (name = " + quoted_text(name)
                  + " COLLATE NOCASE OR name GLOB 'inbox_[0-9]*_turns')",
          .create = create.finish().text};
}

} // namespace

turn_statements turns_of(const inbox::dialect& speaks,
                         const subscription& queue,
                         const std::vector<fragment>& columns) {
  const auto& jobs = queue.description;
  const auto terms = terms_of(jobs);
  const auto due = select_jobs_of_turn(
    terms, is_ordered(queue) ? id_and_key(jobs) : columns, "$ IS ?");
  writer claim{speaks};
  if (is_ordered(queue)) {
    claim.text("SELECT ").list(columns).text(" FROM (");
    claim.put(select_heads_for(terms, due)).text(")");
    claim.put(join_jobs(jobs)).where({terms.is_due, terms.is_free});
  } else {
    claim.put(due);
  }
  return {.claim = claim.finish(),
          .scans = scans_by_job(speaks, terms),
          .index = turn_index(speaks, jobs),
          .preview = scan_of_keys(
            speaks, terms,
            expression(terms.key, "$ IS ?", bound_turn(turn_part::key)))};
}

void put_key_claims(statement_set& set, const inbox::dialect& speaks,
                    const std::vector<fragment>& columns) {
  sql::put_key_claims(set, [&](std::uint32_t limit, keyless others) {
    return claim_by_key(speaks, set.of(), columns, limit, others);
  });
}

} // namespace inbox::sqlite
