#include "command_groups.hpp"

#include <algorithm>
#include <array>
#include <format>
#include <ranges>

#include <CLI/CLI.hpp>

namespace inboxctl {

namespace {

constexpr auto set_up_group = std::to_array<listed_command>({
  {.name = "init", .summary = "create tables and config"},
  {.name = "migrate", .summary = "bring tables up to date"},
  {.name = "check", .summary = "compare tables and config"},
  {.name = "ddl", .summary = "print the SQL of tables"},
  {.name = "statements", .summary = "print all SQL statements"},
  {.name = "asyncapi", .summary = "print AsyncAPI for queues"},
});

constexpr auto job_group = std::to_array<listed_command>({
  {.name = "enqueue", .summary = "add jobs"},
  {.name = "list", .summary = "list jobs"},
  {.name = "show", .summary = "show a job or workflow"},
  {.name = "result", .summary = "print a job's result"},
  {.name = "redrive", .summary = "run dead jobs again"},
  {.name = "release", .summary = "free running jobs"},
  {.name = "move", .summary = "move jobs between queues"},
  {.name = "cancel", .summary = "cancel jobs"},
  {.name = "erase", .summary = "delete one job for good"},
  {.name = "prune", .summary = "delete old finished jobs"},
  {.name = "outbox", .summary = "list and repair records"},
});

constexpr auto run_group = std::to_array<listed_command>({
  {.name = "serve", .summary = "run a program for each job"},
  {.name = "node", .summary = "run jobs for another host"},
  {.name = "relay", .summary = "send outbox records"},
  {.name = "ingest", .summary = "copy from brokers to queues"},
  {.name = "pause", .summary = "stop claiming jobs"},
  {.name = "resume", .summary = "end a pause"},
});

constexpr auto actor_group = std::to_array<listed_command>({
  {.name = "actor", .summary = "ask, repair, erase actors"},
  {.name = "signal", .summary = "signal a workflow"},
  {.name = "message", .summary = "send mail to a workflow"},
  {.name = "mail", .summary = "repair a workflow's mail"},
  {.name = "wake", .summary = "replay waiting workflows"},
});

constexpr auto watch_group = std::to_array<listed_command>({
  {.name = "doctor", .summary = "find problems"},
  {.name = "stats", .summary = "count jobs and records"},
  {.name = "top", .summary = "show live counts"},
  {.name = "ui", .summary = "show queues in a browser"},
  {.name = "metrics", .summary = "print Prometheus metrics"},
  {.name = "schedule", .summary = "show schedules' next runs"},
});

constexpr auto all_groups = std::to_array<command_group>({
  {.title = "Set up", .commands = set_up_group},
  {.title = "Jobs and outbox records", .commands = job_group},
  {.title = "Run", .commands = run_group},
  {.title = "Actors and workflows", .commands = actor_group},
  {.title = "Watch", .commands = watch_group},
});

constexpr std::size_t groups_on_the_left = 2;

std::vector<std::string> help_column(const CLI::App& program,
                                     std::span<const command_group> groups) {
  std::vector<std::string> lines;
  for (const auto& [title, commands] : groups) {
    if (!lines.empty())
      lines.emplace_back();
    lines.push_back(std::format("{}:", title));
    for (const auto& [name, summary] : commands)
      if (find_command(program, name) != nullptr)
        lines.push_back(std::format("  {:11}{}", name, summary));
  }
  return lines;
}

std::string commands_help(const CLI::App& program) {
  auto left = help_column(program, command_groups().first(groups_on_the_left));
  auto right = help_column(program,
                           command_groups().subspan(groups_on_the_left));
  left.resize(std::max(left.size(), right.size()));
  right.resize(left.size());
  std::string text;
  for (const auto& [first, second] : std::views::zip(left, right))
    text += (second.empty() ? first : std::format("{:40}{}", first, second))
            + '\n';
  return text;
}

} // namespace

std::span<const command_group> command_groups() {
  return all_groups;
}

const CLI::App* find_command(const CLI::App& program, std::string_view name) {
  const auto found = program.get_subcommands(
    [name](const CLI::App* command) { return command->get_name() == name; });
  return found.empty() ? nullptr : found.front();
}

std::string program_help(const CLI::App& program) {
  return std::format(
    "{}\nUsage: inboxctl [OPTIONS] COMMAND\n{}\n{}\n\n{}",
    program.get_description(),
    CLI::Formatter{}.make_groups(&program, CLI::AppFormatMode::Normal),
    program.get_footer(), commands_help(program));
}

} // namespace inboxctl
