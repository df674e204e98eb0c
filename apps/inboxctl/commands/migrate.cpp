#include "commands/migrate.hpp"

#include <format>
#include <iostream>
#include <map>
#include <set>

#include <CLI/CLI.hpp>

#include "inbox/migrate.hpp"
#include "inbox/statements/schema_source.hpp"
#include "inbox/table/standard_table.hpp"

#include "commands/migrate_queues.hpp"
#include "undeclared_outboxes.hpp"
#include "workspace.hpp"

namespace inboxctl {

namespace {

constexpr auto migrate_example
  = "Run it after an upgrade of libinbox, for each new database, and after you "
    "set\nfair_by_key or a limit. It is safe to run again, and from several "
    "hosts at once.\nIt has no time limit, and logs what it waits for.\n"
    "Example:\n"
    "  inboxctl migrate";

/// One outbox for each standard outbox table, by the table's name.
auto standard_outboxes(const inbox::configuration& config) {
  std::map<std::string, inbox::subscription> tables;
  for (const auto& outbox : config.outboxes)
    if (const auto& records = outbox.records.queue;
        inbox::is_standard_outbox(records.description))
      tables.emplace(records.description.name().qualified(), records);
  return tables;
}

/// The standard tables of the queues that set `schema`.
std::set<std::string>
other_standard_tables(const inbox::configuration& config) {
  std::set<std::string> tables;
  for (const auto& declared : config.queues)
    if (const auto& jobs = declared.queue.description;
        config.standard && inbox::is_standard_table(jobs)
        && jobs.name().name() == config.standard->declared.name
        && jobs.name().schema() != config.standard->declared.schema)
      tables.insert(jobs.name().qualified());
  return tables;
}

/// The standard outbox beside the job table, unless a section names that table.
/// C++ programs record there without a section.
std::optional<std::string>
undeclared_outbox_table(const inbox::configuration& config) {
  if (!config.standard)
    return std::nullopt;
  auto table = outbox_beside(
    config.standard->queue.description.name().qualified());
  for (const auto& outbox : config.outboxes)
    if (outbox.records.queue.description.name().qualified() == table)
      return std::nullopt;
  return table;
}

void report_index(const added_index& index, json& report, std::string& lines) {
  if (index.name.empty())
    report["indexed_tables"].push_back(index.table);
  else
    report["indexes"].push_back({{"table", index.table}, {"name", index.name}});
  lines += std::format(
    "added the index {} to {}\n",
    index.name.empty() ? "for fair turns and limits" : index.name, index.table);
}

inbox::expected<exit_code> migrate_tables(const inbox::configuration& config,
                                          const inbox::pool& database,
                                          const surroundings& with) {
  auto report = json::object();
  std::string lines;
  const auto admin = [&] {
    return inbox::admin{database, {.log = with.tell.sink()}};
  };
  if (config.standard) {
    const auto table = config.standard->queue.description.name().qualified();
    const auto result = admin().migrate(table);
    if (!result)
      return std::unexpected{result.error()};
    report = migration_json(table, *result);
    lines = migration_line(table, *result);
  }
  for (const auto& table : other_standard_tables(config)) {
    const auto result = admin().migrate(table);
    if (!result)
      return std::unexpected{result.error()};
    report["other_tables"].push_back(migration_json(table, *result));
    lines += migration_line(table, *result);
  }
  for (const auto& [table, outbox] : standard_outboxes(config)) {
    if (const auto created = admin().create_tables(outbox); !created)
      return std::unexpected{created.error()};
    report["outbox_tables"].push_back(table);
    lines += outbox_table_line(table);
  }
  // The service may never use that outbox, or keep a table of its own there.
  if (const auto table = undeclared_outbox_table(config)) {
    if (const auto created = inbox::create_outbox(database, *table)) {
      report["outbox_tables"].push_back(*table);
      lines += outbox_table_line(*table);
    } else {
      with.tell.log(
        {.level = inbox::log_level::warning,
         .text = "the standard outbox was not created",
         .fields = {{"table", *table}, {"error", created.error().message()}}});
    }
  }
  const auto indexes = migrate_queues(config, **database.to, with.tell);
  if (!indexes)
    return std::unexpected{indexes.error()};
  for (const auto& index : *indexes)
    report_index(index, report, lines);
  std::cout << (with.options.json ? document(report) : lines);
  return exit_code::success;
}

inbox::expected<exit_code> migrate_standard_table(const surroundings& with) {
  const auto config = read_config(with);
  if (!config)
    return std::unexpected{config.error()};
  const auto database = find_database(*config, with);
  if (!database)
    return std::unexpected{database.error()};
  const bool has_tables = inbox::schema_source::of(**database->to)
                          && (!config->queues.empty()
                              || !config->outboxes.empty());
  if (!config->standard && !has_tables)
    return inbox::refuse(
      inbox::errc::invalid_config,
      std::format("{}: has no section [standard_table]; add one to use the "
                  "standard table. For your own tables, see inboxctl ddl",
                  config->file));
  return migrate_tables(*config, *database, with);
}

} // namespace

std::string migration_line(const std::string& table,
                           const inbox::migration_result& result) {
  if (result.from == 0)
    return std::format("created table {} (version {})\n", table, result.to);
  if (result.from == result.to)
    return std::format("table {} is up to date (version {})\n", table,
                       result.to);
  return std::format("migrated table {} from version {} to {}\n", table,
                     result.from, result.to);
}

std::string outbox_table_line(const std::string& table) {
  return std::format("outbox table {} is ready\n", table);
}

json migration_json(const std::string& table,
                    const inbox::migration_result& result) {
  return {{"table", table},
          {"previous_version", result.from},
          {"version", result.to}};
}

void add_migrate(CLI::App& to, action& chosen) {
  auto* command = to.add_subcommand(
    "migrate", "Create the standard tables or bring them up to date");
  command->footer(migrate_example);
  command->callback([&chosen] { chosen = migrate_standard_table; });
}

} // namespace inboxctl
