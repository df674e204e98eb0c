#include "adopt/report.hpp"

#include <format>
#include <iostream>

#include "inbox/values/detail/shell_quote.hpp"
#include "inbox/values/escape.hpp"

#include "adopt/questions.hpp"
#include "config_file.hpp"
#include "json_text.hpp"

namespace inboxctl {

namespace {

using file_state = adoption_report::file_state;
using inbox::escape_controls;

std::string_view role_label(const inbox::table_column& column) {
  return column.is_header ? "header" : to_string(column.role);
}

bool awaits_migration(const adoption_report& report) {
  return !report.migration.empty() && !report.applied;
}

std::string roles_text(const inbox::adopt::plan& proposed) {
  auto text = std::format("Roles in {}:\n",
                          escape_controls(proposed.table.qualified()));
  for (const auto& [column, may_be_null, is_new] : proposed.columns) {
    text += std::format("  {:14}{}{}\n", role_label(column),
                        escape_controls(column.name), is_new ? " (new)" : "");
    if (column.role == inbox::column_role::status)
      for (std::size_t at = 0; at < proposed.statuses.size(); ++at)
        text += std::format("    {:12}{}\n", inbox::adopt::state_names[at],
                            escape_controls(proposed.statuses[at]));
  }
  return text;
}

std::string migration_text(const adoption_report& report) {
  if (report.migration.empty())
    return "\nThe table needs no migration.\n";
  std::string text = report.applied ? "\nApplied this migration:\n"
                                    : "\nThe table needs this migration:\n";
  for (const auto& step : report.migration)
    text += std::format("  -- {}\n  {}\n", step.reason,
                        escape_controls(step.sql));
  return text;
}

std::string jobs_text(const adoption_report& report) {
  std::string text = "\n";
  for (const auto& [name, jobs] : report.proposed.queues)
    text += std::format("Queue {}: {}{} {} would run now{}.\n",
                        escape_controls(name),
                        jobs >= inbox::adopt::count_limit ? "at least " : "",
                        jobs, jobs == 1 ? "job" : "jobs",
                        awaits_migration(report) ? ", once migrated" : "");
  return text;
}

std::string file_text(const adoption_report& report, const std::string& file) {
  if (report.file == file_state::unwanted)
    return {};
  if (report.file == file_state::deferred)
    return std::format("Did not write {}: it would run the wrong jobs before "
                       "the migration.\n",
                       escape_controls(file));
  auto text = std::format("{} {}.\n",
                          report.file == file_state::written ? "Wrote" : "Kept",
                          escape_controls(file));
  if (report.file == file_state::written && !report.url_is_stored)
    text += std::format("It does not hold the URL, which may have a password. "
                        "Set {} to the URL.\n",
                        url_variable);
  return text;
}

std::vector<std::string> next_commands(const adoption_report& report,
                                       const std::string& file) {
  using inbox::detail::shell_word;
  if (report.file != file_state::written && report.file != file_state::kept)
    return {};
  const auto program = file == common_options{}.config
                         ? "inboxctl"
                         : "inboxctl --config=" + shell_word(file);
  const auto& queue = report.proposed.queues.front().name;
  return {program + " doctor",
          std::format("{} serve {}{} --exec ./PROGRAM", program,
                      queue.starts_with('-') ? "-- " : "", shell_word(queue))};
}

std::string next_text(const adoption_report& report, const std::string& file) {
  const auto commands = next_commands(report, file);
  std::string text = "\n";
  if (awaits_migration(report)) {
    // The old workers would go on changing the jobs that an update has seen.
    const bool has_update = std::ranges::count(
                              report.migration,
                              inbox::adopt::migration_step::kind::update_rows,
                              &inbox::adopt::migration_step::what)
                            > 0;
    text += std::format(
      "Next, {}repeat this command with --apply,\nor run the migration "
      "yourself{}.\n",
      has_update ? "stop the old workers and " : "",
      report.file == file_state::deferred ? " and then repeat the command"
                                          : "");
  }
  if (!commands.empty())
    text += std::format("{} with the old workers stopped, run:\n",
                        awaits_migration(report) ? "Then," : "Next,");
  for (const auto& command : commands)
    text += std::format("  {}\n", command);
  return text;
}

std::string adoption_text(const adoption_report& report,
                          const std::string& file) {
  auto text = roles_text(report.proposed);
  if (!report.proposed.notes.empty())
    text += "\nNotes:\n";
  for (const auto& note : report.proposed.notes)
    text += wrap_paragraph("  - ", note);
  return text + migration_text(report) + jobs_text(report)
         + file_text(report, file) + next_text(report, file);
}

json adoption_json(const adoption_report& report, const std::string& file) {
  const auto& proposed = report.proposed;
  json all{{"table", proposed.table.qualified()},
           {"questions", json::array()},
           {"columns", json::array()},
           {"queues", json::array()},
           {"notes", proposed.notes},
           {"migration", json::array()},
           {"applied", report.applied},
           {"config", file},
           {"config_written", report.file == file_state::written},
           {"next", next_commands(report, file)}};
  for (const auto& [column, may_be_null, is_new] : proposed.columns)
    all["columns"].push_back(
      {{"name", column.name}, {"role", role_label(column)}, {"new", is_new}});
  for (const auto& [name, jobs] : proposed.queues)
    all["queues"].push_back({{"queue", name}, {"would_run", jobs}});
  for (const auto& step : report.migration)
    all["migration"].push_back(step.sql);
  if (report.file == file_state::unwanted)
    all["cpp"] = to_cpp(proposed);
  return all;
}

} // namespace

void print_adoption(const adoption_report& report, const surroundings& with) {
  const auto& file = with.options.config;
  if (with.options.json) {
    std::cout << document(adoption_json(report, file));
  } else if (report.file == file_state::unwanted) {
    std::cout << to_cpp(report.proposed);
    with.tell.draw(adoption_text(report, file));
  } else {
    std::cout << adoption_text(report, file);
  }
}

} // namespace inboxctl
