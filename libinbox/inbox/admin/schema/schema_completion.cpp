#include "inbox/admin/schema/schema_completion.hpp"

#include <format>

#include "inbox/admin/schema/needed_indexes.hpp"
#include "inbox/checks/examine.hpp"
#include "inbox/statements/key_turn.hpp"
#include "inbox/store/control/control_migration.hpp"
#include "inbox/store/control/ingested_ids.hpp"
#include "inbox/store/control/rates.hpp"
#include "inbox/store/schema/migrations.hpp"
#include "inbox/store/schema/needs.hpp"
#include "inbox/store/schema/workflow_tables.hpp"

namespace inbox {

namespace {

/// Tables of the library, and the statements that create those that are
/// missing.
struct table_group {
  table_name beside; ///< where their users look for them
  std::vector<store::needs::used_table> tables;
  std::vector<std::string> ddl;
};

/// A missing workflow table goes beside the others. In the first schema of
/// Postgres's search path, new tables would hide those that hold the steps.
expected<table_name> workflow_home(const store::executor& tables) {
  const auto& jobs = *tables.of.name;
  return table_name::make(jobs.schema(), std::string{store::needs::steps.name})
    .and_then([&](const table_name& steps) {
      return resolve_table(tables.database, tables.sql, steps);
    })
    .and_then([&](const auto& steps) -> expected<table_name> {
      return steps ? table_name::make(steps->name.schema(), jobs.name()) : jobs;
    });
}

/// The one list of what a migration creates besides the job table and
/// `inbox_control`. It depends on no setting, so that `inbox::migrate`, which
/// knows none, creates all.
std::vector<table_group> shared_tables(const dialect& sql,
                                       const subscription& queue,
                                       const table_name& resolved,
                                       const table_name& workflows) {
  namespace needs = store::needs;
  const auto& jobs = queue.description.name();
  std::vector<table_group> all;
  if (uses_workflow_tables(queue.description))
    all.push_back({.beside = jobs,
                   .tables = {needs::workflow_versions, needs::steps,
                              needs::fan_outs, needs::children, needs::messages,
                              needs::replies, needs::processes},
                   .ddl = workflow_ddl(sql, workflows)});
  all.push_back({.beside = resolved,
                 .tables = {needs::rates},
                 .ddl = store::rates_ddl(sql, resolved)});
  all.push_back({.beside = jobs,
                 .tables = {needs::ingested},
                 .ddl = {ingested_ids::ddl(sql, resolved)}});
  return all;
}

expected<bool> has_all(connection& link, const dialect& sql,
                       const table_group& group) {
  const store::executor tables{link, sql, group.beside};
  for (const auto& table : group.tables)
    if (auto exists = tables.exists(table.name); !exists || !*exists)
      return exists;
  return true;
}

} // namespace

/// Other faults, such as missing privileges, may not apply to a worker's user.
expected<subscription> schema_completion::check_tables() const {
  const auto seen = examine(tables_.database, queue_);
  if (!seen)
    return std::unexpected(seen.error());
  const auto fault = std::ranges::find_if(seen->found, [](const finding& one) {
    return one.how == finding::level::fault
           && (one.check == "columns" || one.check == "dead letters");
  });
  if (fault != seen->found.end())
    return refuse(errc::schema, fault->text + "; " + fault->fix);
  return seen->of;
}

expected<void>
schema_completion::run_locked(std::span<const std::string> ddl) const {
  auto& link = tables_.database;
  return with_migration_lock(link,
                             schema_source::of(target_)->lock_for_changes(),
                             [&] { return store::execute_all(link, ddl); });
}

/// Most calls find the tables, and need no lock for that.
expected<void> schema_completion::add_workflow_tables() const {
  if (!uses_workflow_tables(queue_.description))
    return {};
  const auto exist = has_workflow_tables(tables_);
  if (!exist || *exist)
    return exist.transform([](bool) {});
  return workflow_home(tables_).and_then([this](const table_name& home) {
    return run_locked(workflow_ddl(tables_.sql, home));
  });
}

expected<void>
schema_completion::convert_old_control(const table_name& resolved) const {
  auto& link = tables_.database;
  const auto old = find_conversion_source(link, tables_.sql, *tables_.of.name,
                                          resolved);
  if (!old || !*old)
    return old.transform([](const auto&) {});
  if (!(*old)->is_readable)
    waits_.log(log_level::warning,
               std::format("this user may not read {}, so any pauses and "
                           "schedule positions there are not converted",
                           (*old)->name.qualified()));
  if (!(*old)->has_rows_for(queue_, resolved))
    return {};
  return with_migration_lock(
    link, schema_source::of(target_)->lock_for_changes(),
    [&] { return convert_control_rows(link, tables_.sql, queue_, resolved); });
}

expected<void> schema_completion::add_control_table(control_scope scope) const {
  auto& link = tables_.database;
  const auto resolved = scope.queue_table().name;
  const bool is_new = !scope.has_home();
  return convert_old_control(resolved)
    .and_then([&] { return scope.create_home(link); })
    .transform([&] {
      if (is_new)
        share_control_table(link, tables_.sql, resolved);
    });
}

expected<void> schema_completion::add_shared_tables() const {
  auto& link = tables_.database;
  const auto scope = control_scope::find(link, tables_.sql, *tables_.of.name);
  if (!scope)
    return std::unexpected(scope.error());
  const auto workflows = workflow_home(tables_);
  if (!workflows)
    return std::unexpected(workflows.error());
  auto done = add_control_table(*scope);
  for (const auto& group : shared_tables(tables_.sql, queue_,
                                         scope->queue_table().name, *workflows))
    done = done.and_then([&] { return has_all(link, tables_.sql, group); })
             .and_then([&](bool is_whole) {
               return is_whole ? expected<void>{} : run_locked(group.ddl);
             });
  return done;
}

expected<std::vector<std::string>>
schema_completion::add_indexes(std::span<const needed_index> indexes) const {
  std::vector<std::string> names;
  for (const auto& index : indexes) {
    const auto built = build_index(target_,
                                   {.link = tables_.database,
                                    .sql = tables_.sql,
                                    .table = queue_.description.name(),
                                    .index = index},
                                   waits_);
    if (!built)
      return std::unexpected(built.error());
    if (*built)
      names.push_back(index.name);
  }
  return names;
}

expected<bool> schema_completion::add_turn_index() const {
  if (!takes_turns(queue_))
    return false;
  // The index depends on the type of the key.
  const auto index = examine(tables_.database, queue_)
                       .and_then([this](const examination& seen) {
                         return needed_turn_index(tables_.sql, seen.of);
                       });
  if (!index)
    return std::unexpected(index.error());
  if (!*index)
    return false;
  return add_indexes({&**index, 1}).transform([](const auto& names) {
    return !names.empty();
  });
}

} // namespace inbox
