#include "inbox/admin/adopt/adoption.hpp"

#include "inbox/admin/adopt/plan_statements.hpp"
#include "inbox/admin/adopt/survey_reader.hpp"
#include "inbox/admin/adopt/wording.hpp"
#include "inbox/statements/schema_source.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::adopt {

namespace {

using migration_steps = std::vector<migration_step>;

expected<std::uint64_t> read_count(connection& link, const std::string& query) {
  return link.execute(query, {}).transform([](const execution& result) {
    return static_cast<std::uint64_t>(
      result.rows->at(0, 0).as_integer().value_or(0));
  });
}

/// The standard table has its own description, which a guess would not match.
expected<void> refuse_standard_table(connection& link, const database& source,
                                     const table_name& name) {
  const auto* schemas = schema_source::of(source);
  if (!schemas)
    return {};
  const auto found = link.execute(
    schemas->schema_of(source.speaks(), name).find_version, {});
  if (!found)
    return std::unexpected(found.error());
  if (found->rows->size() == 0
      || !found->rows->at(0, 0).as_octets().value_or("").starts_with(
        version_label))
    return {};
  return refuse(errc::invalid_setting,
                concat({shown(name.qualified()),
                        " is a standard table and needs no adoption; run "
                        "inboxctl init with --name instead of --table"}));
}

/// Adds the updates of the status column. An existing column is updated only
/// where there are jobs to change.
expected<void> add_updates(connection& link, const plan& proposed,
                           const plan_statements& statements,
                           migration_steps& steps) {
  if (!proposed.find(column_role::status))
    return {};
  const bool is_new = !statements.existing(column_role::status);
  if (is_new && statements.existing(column_role::processed_at))
    steps.push_back(statements.mark_processed());
  for (const auto& status : proposed.requeued) {
    const auto jobs = read_count(link, statements.count_with_status(status));
    if (!jobs)
      return std::unexpected(jobs.error());
    if (*jobs > 0 && status != proposed.statuses[ready_state])
      steps.push_back(statements.requeue(status));
  }
  for (const auto& found : proposed.markers)
    if (found.is_excluded && (is_new || found.jobs > 0))
      steps.push_back(statements.exclude(found));
  // This comes last, because the updates above decide which jobs have ended.
  const auto* finished = proposed.find(column_role::processed_at);
  if (finished && finished->is_new
      && (!is_new
          || std::ranges::any_of(proposed.markers, &marker::is_excluded)))
    steps.push_back(statements.fill_processed_at());
  return {};
}

expected<void> add_indexes(connection& link, const dialect& sql,
                           const plan& proposed,
                           const plan_statements& statements,
                           migration_steps& steps) {
  if (proposed.needs_id_index)
    steps.push_back(statements.add_id_index());
  return describe(proposed).and_then([&](const table& described) {
    const auto index = sql.claim_index(described);
    if (!index)
      return expected<void>{};
    return read_count(link, index->find).transform([&](std::uint64_t found) {
      if (found == 0)
        steps.push_back(statements.add_claim_index(index->create));
    });
  });
}

} // namespace

expected<adoption> adoption::open(const pool& database, table_name table) {
  if (!database.to)
    return std::unexpected(database.to.error());
  adoption opened;
  opened.database_ = *database.to;
  opened.surveyor_ = dynamic_cast<const surveyor*>(opened.database_.get());
  if (!opened.surveyor_)
    return refuse(errc::declaration,
                  opened.database_->description() + " has no tables to adopt");
  opened.connection_ = opened.database_->connect();
  return opened.connection_->open()
    .and_then([&](const server_facts&) {
      return read_survey(*opened.connection_, opened.database_->speaks(),
                         *opened.surveyor_, table);
    })
    .and_then([&](table_survey survey) {
      opened.survey_ = std::move(survey);
      return refuse_standard_table(*opened.connection_, *opened.database_,
                                   table);
    })
    .transform([&] { return std::move(opened); });
}

expected<plan> adoption::make_plan(std::span<const choice> choices) {
  auto proposed = propose(survey_, choices);
  if (!proposed)
    return proposed;
  // Until the statuses are known, it is not known which jobs wait.
  if (proposed->find(column_role::status)
      && std::ranges::count(proposed->statuses, "") > 0)
    return proposed;
  if (auto counted = count_jobs(*proposed); !counted)
    return std::unexpected(counted.error());
  review_markers(*proposed);
  if (!proposed->questions.empty())
    return proposed;
  return describe(*proposed).transform(
    [&](auto&&) { return std::move(*proposed); });
}

expected<void> adoption::count_jobs(plan& proposed) {
  const plan_statements statements{proposed, survey_, database_->speaks(),
                                   *surveyor_};
  expected<void> done;
  const auto count = [&](const std::string& query, std::uint64_t& jobs) {
    if (done)
      done = read_count(*connection_, query).transform([&](auto n) {
        jobs = n;
      });
  };
  for (auto& found : proposed.markers)
    count(statements.count_marked(found), found.jobs);
  for (auto& queue : proposed.queues)
    count(statements.count_due(queue), queue.due_jobs);
  return done;
}

expected<migration_steps> adoption::migration(const plan& proposed) {
  const auto& sql = database_->speaks();
  const plan_statements statements{proposed, survey_, sql, *surveyor_};
  migration_steps steps;
  const auto* lease = proposed.find(column_role::locked_until);
  for (const auto& column : proposed.columns)
    if (column.is_new && &column != lease)
      steps.push_back(statements.add_column(column));
  // Postgres does not use an index that was built over freshly updated rows
  // until all older transactions have ended, so the indexes come first.
  return add_indexes(*connection_, sql, proposed, statements, steps)
    .and_then(
      [&] { return add_updates(*connection_, proposed, statements, steps); })
    .transform([&] {
      // The lease comes last, so that no service can start on a table whose
      // migration has stopped halfway.
      if (lease && lease->is_new)
        steps.push_back(statements.add_column(*lease));
      return std::move(steps);
    });
}

expected<void> adoption::apply(std::span<const migration_step> steps) {
  return store::transact(*connection_, [&]() -> expected<void> {
    for (const auto& step : steps)
      if (auto done = connection_->execute(step.sql, {}); !done)
        return std::unexpected(std::move(done.error()).at(step.sql));
    return {};
  });
}

} // namespace inbox::adopt
