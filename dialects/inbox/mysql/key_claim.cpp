#include "inbox/mysql/key_claim.hpp"

#include "inbox/mysql/claim.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::mysql {

using namespace sql;

namespace {

/// A LIMIT makes the server compute a derived table once, before the join.
constexpr std::string_view no_limit = " LIMIT 18446744073709551615";

/// The standard table indexes a generated column that stays NULL for jobs
/// without a key, so that their claims change no further index.
const table_column* indexed_lease(const table& jobs) {
  static const table_column column{.name = "key_locked_until"};
  return is_standard_table(jobs) ? &column
                                 : jobs.find(column_role::locked_until);
}

fragment running_keys(const table& jobs) {
  const auto keys = select_running_keys(
    jobs,
    expression(indexed_lease(jobs), "$ > ?", bound(placeholder::meaning::now)));
  if (!keys)
    return {};
  return [keys](writer& out) {
    out.text("SELECT * FROM (").put(keys).text(no_limit);
    out.text(") AS inbox_running");
  };
}

/// The server skips from key to key only if the select names a whole prefix of
/// the index, and no other column. From a GROUP BY, MariaDB would remove the
/// constant columns of that prefix.
void put_keys(writer& out, const key_terms& terms) {
  const auto& jobs = *terms.jobs;
  const auto* group = jobs.find(column_role::group);
  const auto* finished = jobs.find(column_role::processed_at);
  out.text("SELECT DISTINCT ");
  out.list(std::array{named(group), named(finished),
                      expression(terms.key, "$ AS libinbox_key")});
  out.put(terms.from_keys);
  out.where({expression(group, "$ = ?", bound(placeholder::meaning::group)),
             expression(finished, "$ IS NULL"),
             expression(terms.key, "$ IS NOT NULL")});
}

void put_join(writer& out, const table& jobs) {
  out.text(" STRAIGHT_JOIN ").name(jobs.name());
  out.text(" ON ").name(jobs.id()).text(" = libinbox_id");
}

fragment from_heads(const key_terms& terms) {
  return [&terms](writer& out) {
    out.text(" FROM (SELECT (");
    out.put(select_head(terms, {named(&terms.jobs->id())}, terms.has_key));
    put_keys(out.text(") AS libinbox_id FROM ("), terms);
    out.text(") AS inbox_keys").text(no_limit).text(") AS inbox_heads");
    put_join(out, *terms.jobs);
  };
}

/// The standard table's search for them reads the backlog, so the key index
/// says first whether there are any.
fragment has_keyless_jobs(const key_terms& terms) {
  if (!is_standard_table(*terms.jobs))
    return {};
  return [&terms](writer& out) {
    out.text("EXISTS (SELECT 1").put(terms.from_keys);
    out.where({of_group(*terms.jobs), expression(terms.key, "$ IS NULL"),
               indexed_as_unfinished(*terms.jobs)});
    out.text(")");
  };
}

/// Takes jobs from `candidates`. The inner selects lock no row.
statement take_from(const inbox::dialect& speaks, const key_terms& terms,
                    const fragment& candidates, const fragment& condition,
                    std::uint32_t rows) {
  const auto& jobs = *terms.jobs;
  const bool has_lock_key = jobs.kind() == form::advisory;
  writer out{speaks};
  out.text("SELECT ");
  out.list(has_lock_key ? id_and_lock_key(jobs) : before_claim(jobs));
  put_join(out.text(" FROM (").put(candidates).text(") AS inbox_jobs"), jobs);
  out.where(
    {condition, of_group(jobs), terms.is_due, not_processed(jobs),
     has_lock_key ? unless_skipped(jobs, key_is_free(jobs)) : terms.is_free});
  out.text(" LIMIT " + std::to_string(rows));
  return out.text(has_lock_key ? "" : " FOR UPDATE SKIP LOCKED").finish();
}

key_claim make_key_claim(const inbox::dialect& speaks,
                         const subscription& queue, const key_terms& terms,
                         std::uint32_t limit) {
  const auto& jobs = queue.description;
  const auto size = window_size(queue, limit);
  const auto rows = jobs.kind() == form::advisory ? limit + spare_rows : limit;
  const auto due = select_free_jobs(terms, id_and_key(jobs),
                                    is_from_marks(jobs), due_order(jobs));
  const fragment window = [&](writer& out) {
    out.put(due).text(" LIMIT " + std::to_string(size));
  };
  const auto from_all_keys = [&](keyless others) {
    return take_from(speaks, terms,
                     select_all_claimable(terms, from_heads(terms), size,
                                          others, has_keyless_jobs(terms)),
                     {}, rows);
  };
  writer behind{speaks};
  behind.put(due).text(" LIMIT 1 OFFSET " + std::to_string(size));
  return {.rows = rows,
          .window = take_from(speaks, terms, window,
                              is_claimable_in_window(terms), rows),
          .is_full = behind.finish(),
          .keyed = from_all_keys(keyless::skipped),
          .all = from_all_keys(keyless::included)};
}

} // namespace

key_terms terms_of(const table& jobs, const claim_indexes& indexes) {
  return {.jobs = &jobs,
          .from_keys = from_index(jobs, indexes.key),
          .from_due = from_index(jobs, indexes.claim),
          .is_due = mysql::is_due(jobs),
          .running_keys = running_keys(jobs)};
}

std::map<std::uint32_t, key_claim> key_claims(const inbox::dialect& speaks,
                                              const subscription& queue,
                                              const claim_indexes& indexes) {
  const auto terms = terms_of(queue.description, indexes);
  std::map<std::uint32_t, key_claim> claims;
  for (const auto limit : claim_limits(queue))
    claims.emplace(limit, make_key_claim(speaks, queue, terms, limit));
  return claims;
}

void put_key_claims(statement_set& set, const inbox::dialect& speaks,
                    std::string_view claim_index) {
  const auto claims = key_claims(speaks, set.of(),
                                 {.claim = std::string{claim_index}});
  sql::put_key_claims(set, [&claims](std::uint32_t limit, keyless) {
    return claims.at(limit).window;
  });
}

statement claim_of_heads(const inbox::dialect& speaks, const key_terms& terms,
                         const fragment& due) {
  const fragment heads = [&](writer& out) {
    out.put(select_heads_for(terms, due)).text(no_limit);
  };
  return take_from(speaks, terms, heads, {}, UINT32_MAX);
}

expected<void> check_key_order(const subscription& queue) {
  if (!is_ordered(queue) || queue.description.kind() != form::row_lock)
    return {};
  return refuse(errc::unsupported_form,
                "ordered_by_key does not work in the row lock form on MySQL "
                "and MariaDB, which cannot lock a key for one transaction; add "
                "a locked_until column for the lease form, or a lock_key");
}

} // namespace inbox::mysql
