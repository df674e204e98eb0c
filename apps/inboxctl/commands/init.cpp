#include <filesystem>
#include <format>
#include <iostream>

#include <CLI/CLI.hpp>

#include "inbox/any/by_url.hpp"
#include "inbox/migrate.hpp"

#include "adopt/adopt.hpp"
#include "commands/migrate.hpp"
#include "config_file.hpp"
#include "undeclared_outboxes.hpp"
#include "workspace.hpp"

namespace inboxctl {

using inbox::expected;

namespace {

struct init_options {
  std::string url;
  std::string name{inbox::standard_table_name};
  bool force = false;
  adopt_options adopt{};
};

constexpr auto init_example
  = "Running it again changes nothing. A URL with a password is not written "
    "into\nthe file; the file then reads it from INBOX_DATABASE_URL.\n"
    "Example:\n"
    "  inboxctl init sqlite:jobs.db     # or postgres://..., mysql://...\n"
    "  inboxctl enqueue mails --payload hello\n"
    "  inboxctl serve mails --exec ./send\n"
    "  inboxctl init postgres://db/app --table jobs   # an existing table";

constexpr auto standard_section = R"(
# Any queue name works without being declared. These settings apply to all.
[standard_table]
name = {}
# workers = 1
# max_attempts = 25     # then the job is dead, and stays in the table
# keep_finished = "1d"  # then a running worker deletes the finished job

# To override them for one queue:
# [queue.mails]
# workers = 4
# exec = ["./send"]

# To relay the outbox's records named "orders" to a broker:
# [outbox.orders]
{}# url = "nats://localhost:4222"
)";

/// The lines that name the outbox's table, unless it is the default.
std::string outbox_table_lines(const std::string& table) {
  if (table == inbox::standard_outbox_name)
    return {};
  return std::format("# preset = \"standard\"\n# table = {}\n",
                     json_string(table));
}

/// Whether the existing configuration already names this database and table.
bool is_configured(const std::string& file, const init_options& options) {
  const auto config = inbox::read_configuration(file,
                                                variables_for(options.url));
  return config && config->database.url == options.url && config->standard
         && config->standard->queue.description.name().qualified()
              == options.name;
}

std::unexpected<inbox::failure> refuse_to_overwrite(const std::string& file) {
  return inbox::refuse(
    inbox::errc::invalid_config,
    std::format("{} exists with other settings and was left unchanged; add a "
                "section [standard_table] to it and run inboxctl migrate, "
                "choose another file with --config, or replace it with --force",
                file));
}

/// @returns whether the file was written.
expected<bool> configure_standard_table(const std::string& file,
                                        const init_options& options,
                                        inbox::any::pool_settings settings) {
  // Only a database that has the setting, on a file system that supports it,
  // accepts this connection.
  settings.wal = inbox::admin{inbox::any::pool(options.url, {.wal = true})}
                   .connect()
                   .has_value();
  const auto text = database_section(options.url, settings)
                    + std::format(
                      standard_section, json_string(options.name),
                      outbox_table_lines(outbox_beside(options.name)));
  auto written = write_config(file, text, options.force);
  if (written && !*written && !is_configured(file, options))
    return refuse_to_overwrite(file);
  return written;
}

void print_init(const init_options& options, const common_options& common,
                const inbox::migration_result& result, bool written) {
  if (common.json) {
    auto all = migration_json(options.name, result);
    all.update({{"config", common.config},
                {"config_written", written},
                {"outbox_table", outbox_beside(options.name)}});
    std::cout << document(all);
    return;
  }
  std::cout << migration_line(options.name, result)
            << outbox_table_line(outbox_beside(options.name))
            << (written ? "wrote " : "kept ") << common.config << '\n';
  if (written && !is_storable_url(options.url))
    std::cout << "The URL was not written into it, as it may hold a password. "
                 "Set "
              << url_variable << " to the URL before you run inboxctl.\n";
}

expected<exit_code> init_standard_table(const init_options& options,
                                        const surroundings& with) {
  const auto& file = with.options.config;
  if (with.options.url)
    return inbox::refuse(inbox::errc::invalid_setting,
                         "init takes the URL as its argument; leave --db out");
  if (options.name.find("${") != std::string::npos)
    return inbox::refuse(inbox::errc::invalid_setting,
                         "--name contains ${, which a configuration reads as a "
                         "variable; choose another name");
  std::error_code unreadable;
  const bool keeps_file = !options.force
                          && std::filesystem::exists(file, unreadable);
  if (keeps_file && !is_configured(file, options))
    return refuse_to_overwrite(file);
  const auto settings = find_pool_settings(options.url, file, options.force);
  if (!settings)
    return std::unexpected{settings.error()};
  const auto pool = inbox::any::pool(options.url, *settings);
  const auto result = inbox::admin{pool}.migrate(options.name);
  if (!result)
    return std::unexpected{result.error()};
  if (auto created = inbox::create_outbox(pool, outbox_beside(options.name));
      !created)
    return std::unexpected{created.error()};
  const auto written = keeps_file
                         ? expected<bool>{false}
                         : configure_standard_table(file, options, *settings);
  return written.transform([&](bool is_new) {
    print_init(options, with.options, *result, is_new);
    return exit_code::success;
  });
}

} // namespace

void add_init(CLI::App& to, action& chosen) {
  auto options = std::make_shared<init_options>();
  auto* command = to.add_subcommand(
    "init", "Create the standard job and outbox tables or adopt a job table, "
            "and write inboxctl.toml");
  command->add_option("URL", options->url, "The database")->required();
  command
    ->add_option("--name", options->name,
                 "Name of the new table, optionally as SCHEMA.NAME")
    ->capture_default_str()
    ->type_name("NAME");
  command->add_flag("--force", options->force,
                    "Replace an existing configuration file");
  add_adopt_options(*command, options->adopt)->excludes("--name");
  command->footer(init_example);
  command->callback([options, &chosen] {
    chosen = [options](const surroundings& with) {
      if (options->adopt.table)
        return adopt_table(options->url, options->adopt, options->force, with);
      return init_standard_table(*options, with);
    };
  });
}

} // namespace inboxctl
