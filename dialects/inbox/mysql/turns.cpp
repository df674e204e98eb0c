#include "inbox/mysql/turns.hpp"

#include "inbox/mysql/claim.hpp"
#include "inbox/mysql/key_claim.hpp"
#include "inbox/mysql/portable_sql.hpp"
#include "inbox/mysql/surveyor.hpp"

namespace inbox::mysql {

using namespace sql;

namespace {

index_advice turn_index(const inbox::dialect& speaks, const table& jobs) {
  auto columns = key_and_due_order(jobs);
  columns.insert(columns.begin(),
                 {named(jobs.find(column_role::group)),
                  named(jobs.find(column_role::processed_at))});
  const auto list = column_list(speaks, columns);
  const auto name = turn_index_name(jobs);
  return {.columns = list,
          .find = "SELECT 1" + from_catalog("statistics", jobs.name())
                  + " AND index_name = " + surveyor{}.text_literal(name)
                  + " AND " + is_visible_index,
          .create = "CREATE INDEX " + speaks.quote(name) + " ON "
                    + speaks.quote_table(jobs.name()) + " (" + list
                    + ") LOCK = NONE;"};
}

/// The index of turns may be missing, so the preview cannot force it. With an
/// equality, the server would walk the claim index for a key that has many
/// jobs. A range keeps the key in the order, which only the index of turns has.
statement preview_of_turn(const inbox::dialect& speaks,
                          const key_terms& terms) {
  return scan_of_keys(
    speaks, terms,
    expression(terms.key, "(($ >= ? AND $ <= ?) OR (? IS NULL AND $ IS NULL))",
               bound_turn(turn_part::key)));
}

statement claim_of_turn(const inbox::dialect& speaks, const subscription& queue,
                        const key_terms& terms, const claim_indexes& indexes) {
  constexpr std::string_view same_key = "$ <=> ?";
  const auto& jobs = queue.description;
  if (is_ordered(queue))
    return claim_of_heads(
      speaks, terms, select_jobs_of_turn(terms, id_and_key(jobs), same_key));
  return lock_free_jobs(
    speaks, jobs, indexes,
    {expression(terms.key, same_key, bound_turn(turn_part::key)), terms.is_due},
    {}, bound_turn(turn_part::jobs));
}

} // namespace

turn_statements turns_of(const inbox::dialect& speaks,
                         const subscription& queue,
                         const claim_indexes& indexes) {
  const auto& jobs = queue.description;
  const auto terms = terms_of(jobs, indexes);
  return {.claim = claim_of_turn(speaks, queue, terms, indexes),
          .scans = scans_by_job(speaks, terms),
          .index = turn_index(speaks, jobs),
          .preview = preview_of_turn(speaks, terms)};
}

} // namespace inbox::mysql
