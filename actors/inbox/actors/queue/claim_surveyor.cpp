#include "inbox/actors/queue/claim_surveyor.hpp"

#include "inbox/claims/job_positions.hpp"
#include "inbox/statements/bindings.hpp"
#include "inbox/table/outbox_tables.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::actors {

/// SQLite removes an index entry at once, and needs no marks. `workers_by_key`
/// promises the claim order, which a job behind a mark would lose.
claims::claim_policy::settings claim_surveyor::policy() const {
  const auto& queue = queue_->of();
  claims::claim_policy::settings policy{
    .has_marks = database_
                 && traits_of(database_->speaks()).keeps_dead_index_entries
                 && queue.settings.low_water_mark
                 && !queue.settings.workers_by_key
                 && (is_standard_table(queue.description)
                     || is_standard_outbox(queue.description)),
    .has_queue_limit = plans_claims(queue) && !takes_turns(queue)};
  if (queue.settings.ordered_by_key)
    policy.fewest_heads = std::max(queue.rows_a_session(), 5U);
  if (queue_->turns()) // unless a custom dialect has written the claim
    policy.turns = {.is_fair = queue.settings.fair_by_key,
                    .is_ordered = queue.settings.ordered_by_key,
                    .resumes_turns = policy.has_marks};
  return policy;
}

/// Reads the priorities in use, and raises the key floor.
expected<claims::marks_found>
claim_surveyor::prepare(const store::executor& tables,
                        const claims::mark_survey& survey) {
  const auto& queue = queue_->of();
  expected<std::set<std::int64_t>> priorities;
  if (queue.description.has(column_role::priority)) {
    if (survey.reads_priorities)
      priorities = store::read_priorities(tables);
    else if (tables.sql.name() == "mysql")
      priorities = store::read_priority_below(tables,
                                              survey.from.front().priority);
  }
  if (!priorities)
    return std::unexpected(priorities.error());
  if (queue.settings.ordered_by_key && tables.sql.name() == "postgres")
    if (const auto raised = floor_.run(tables, survey.highest_id,
                                       std::chrono::steady_clock::now());
        !raised)
      return std::unexpected(raised.error());
  return claims::marks_found{.priorities = std::move(*priorities),
                             .floor = floor_.floor(),
                             .read_at = clock_()};
}

claims::answer<claims::marks_found>
claim_surveyor::read(connection& database, const claims::mark_survey& survey) {
  const store::executor tables{database, database_->speaks(), queue_->of()};
  if (survey.is_first)
    floor_ = {};
  auto found = prepare(tables, survey);
  if (!found)
    return {.found = std::move(found)};
  // A long job must not hold the marks back. But a message that a relay
  // releases has to be the next one again.
  const bool is_outbox = !queue_->description().has(column_role::status);
  const store::waiting_filter filter{
    .free_at = is_outbox ? std::nullopt : std::optional{found->read_at},
    .key_floor = survey.key_floor};
  survey_cost_.start(database);
  for (const auto& from : survey.from) {
    const auto first = store::find_first_waiting(tables, from, filter);
    if (!first)
      return {.found = std::unexpected(first.error()),
              .cost = survey_cost_.cost()};
    found->first.push_back(*first);
  }
  return {.found = std::move(found),
          .cost = survey_cost_.cost(std::ssize(survey.from))};
}

expected<std::uint32_t>
claim_surveyor::count_unindexed(connection& database) const {
  const auto has_index = has_turn_index(database, *queue_->turns());
  if (!has_index)
    return std::unexpected(has_index.error());
  if (*has_index)
    return 0;
  return store::count_unfinished({database, database_->speaks(), queue_->of()},
                                 claims::key_scan::most_unindexed_jobs + 1)
    .transform([](std::uint32_t jobs) { return std::max(jobs, 1U); });
}

claims::answer<claims::keys_found>
claim_surveyor::read(connection& database, const claims::key_scan& scan) {
  using claims::key_scan;
  scan_cost_.start(database);
  const auto unindexed = scan.checks_index ? count_unindexed(database) : 0;
  if (!unindexed)
    return {.found = std::unexpected(unindexed.error())};
  claims::keys_found found{.unindexed_jobs = *unindexed};
  if (*unindexed > key_scan::most_unindexed_jobs)
    return {.found = std::move(found)};
  if (*unindexed == 0)
    scan_cost_.start(database);

  using enum turn_statements::scan;
  const auto& turns = *queue_->turns();
  const auto after = scan.after.value_or(value{});
  const auto begin = scan.after ? after_null : from_start;
  const auto rows = std::min(
    scan.rows, (key_scan::most_unindexed_reads / std::max(*unindexed, 1U)) + 1);
  const auto jobs = run(
    database,
    turns.scans.at(
      static_cast<std::size_t>(after.is_null() ? begin : after_key)),
    values_of_turn(
      {.key = turns.takes_arrays ? value{turn_key_text(after)} : after,
       .jobs = rows}));
  if (!jobs)
    return {.found = std::unexpected(jobs.error())};
  found.keys = claims::group_by_key(
    *jobs->rows, claims::position_columns::of_scan(queue_->description()));
  if (jobs->rows->size() >= rows)
    found.goes_on_after = found.keys.back().key;
  return {.found = std::move(found),
          .cost = scan_cost_.cost(*unindexed == 0 ? 1 : 3)};
}

claims::answer<std::vector<claims::key_jobs>>
claim_surveyor::read(connection& database,
                     const claims::turn_preview& preview) const {
  const auto& turns = *queue_->turns();
  const auto columns = claims::position_columns::of_scan(queue_->description());
  std::vector<claims::key_jobs> found;
  for (const auto& turn : preview.turns) {
    const auto jobs = run(database, turns.preview,
                          turns.takes_arrays ? arrays_of_turns(preview.turns)
                                             : values_of_turn(turn));
    if (!jobs)
      return {.found = std::unexpected(jobs.error())};
    std::ranges::move(claims::group_by_key(*jobs->rows, columns),
                      std::back_inserter(found));
    if (turns.takes_arrays)
      break;
  }
  return {.found = std::move(found)};
}

expected<execution> claim_surveyor::run(connection& database,
                                        const statement& select,
                                        std::span<const value> turn) const {
  const bindings with{.of = queue_->of(), .now = clock_(), .turn = turn};
  std::vector<value> values;
  values.reserve(select.params.size());
  for (const auto& meaning : select.params)
    values.push_back(
      value::copy_of(value_of(meaning, with).value_or(value_view{})));
  return database.execute(select.text, values);
}

} // namespace inbox::actors
