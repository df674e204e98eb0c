#include "inbox/admin/schema/schema_completion.hpp"

#include <format>

#include "inbox/admin/schema/needed_indexes.hpp"
#include "inbox/checks/examine.hpp"
#include "inbox/statements/key_turn.hpp"
#include "inbox/store/control/control_migration.hpp"
#include "inbox/store/control/rates.hpp"
#include "inbox/store/schema/migrations.hpp"
#include "inbox/store/schema/workflow_tables.hpp"

namespace inbox {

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

/// Most calls find the tables, and need no lock for that.
expected<void> schema_completion::add_workflow_tables_unless(
  std::initializer_list<const char*> present) const {
  const auto& jobs = queue_.description;
  if (!uses_workflow_tables(jobs))
    return {};
  auto exist = has_workflow_tables(tables_);
  for (const auto* name : present)
    if (exist && *exist)
      exist = tables_.exists(name);
  if (!exist || *exist)
    return exist.transform([](bool) {});
  auto& link = tables_.database;
  return with_migration_lock(
    link, schema_source::of(target_)->lock_for_changes(), [&] {
      return store::execute_all(link, workflow_ddl(tables_.sql, jobs.name()));
    });
}

expected<void> schema_completion::add_workflow_tables() const {
  return add_workflow_tables_unless({"inbox_messages", "inbox_processes"});
}

expected<void>
schema_completion::convert_old_control(const table_name& resolved) const {
  auto& link = tables_.database;
  const auto old = find_old_control_table(link, tables_.sql, *tables_.of.name,
                                          resolved);
  if (!old || !*old)
    return old.transform([](const auto&) {});
  if (!(*old)->is_readable)
    waits_.log(log_level::warning,
               std::format("this user may not read {}, so any pauses and "
                           "schedule positions there are not converted",
                           (*old)->name.qualified()));
  if ((*old)->unconverted.empty())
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
  return control_scope::find(tables_.database, tables_.sql, *tables_.of.name)
    .and_then([this](const auto& scope) { return add_control_table(scope); })
    .and_then([this] {
      return add_workflow_tables_unless({"inbox_steps", "inbox_fan_outs",
                                         "inbox_children", "inbox_messages",
                                         "inbox_processes", "inbox_replies"});
    })
    .and_then([this] { return add_rate_table(); });
}

expected<void> schema_completion::add_rate_table() const {
  if (!queue_.settings.most_a_minute)
    return {};
  const auto jobs = store::resolve_for_rates(tables_);
  if (!jobs)
    return std::unexpected(jobs.error());
  auto& link = tables_.database;
  const store::executor home{link, tables_.sql, *jobs};
  if (home.exists("inbox_rates").value_or(false))
    return {};
  return with_migration_lock(
    link, schema_source::of(target_)->lock_for_changes(), [&] {
      return store::execute_all(link, store::rates_ddl(home.sql, *jobs));
    });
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
