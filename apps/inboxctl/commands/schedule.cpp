#include <iostream>

#include <CLI/CLI.hpp>

#include "json_text.hpp"
#include "text_table.hpp"
#include "workspace.hpp"

namespace inboxctl {

using inbox::expected;

namespace {

constexpr auto schedule_example
  = "A slot is a time at which a schedule adds a job. All times are UTC.\n"
    "\n"
    "Example:\n"
    "  inboxctl schedule reports";

struct slots {
  const inbox::scheduled_rows* of;
  std::optional<inbox::time_point> last; ///< nothing until one was taken
  inbox::time_point next;
};

expected<std::vector<slots>> read_all(const workspace& work) {
  auto admin = open_admin(work);
  if (!admin)
    return std::unexpected{admin.error()};
  std::vector<slots> all;
  for (const auto& s : work.schedules) {
    const auto& queue = work.config.find(s.message.name)->queue;
    const auto read = admin->schedule(queue, s.how.name, s.at);
    if (!read)
      return std::unexpected{explain(read.error(), queue)};
    all.push_back({&s, read->last, read->next});
  }
  return all;
}

void print_json(const std::vector<slots>& all) {
  auto lines = json::array();
  for (const auto& [of, last, next] : all)
    lines.push_back(
      {{"schedule", of->how.name},
       {"queue", of->message.name},
       {"at", of->at},
       {"last", last ? json(inbox::to_rfc3339(*last)) : json(nullptr)},
       {"next", inbox::to_rfc3339(next)}});
  std::cout << document({{"schedules", lines}});
}

/// Slots are whole minutes.
std::string minute(inbox::time_point slot) {
  return inbox::to_sql_text(slot).substr(0, 16);
}

void print_text(const std::vector<slots>& all) {
  std::vector<std::vector<std::string>> lines{
    {"schedule", "queue", "at", "last slot (UTC)", "next slot (UTC)"}};
  for (const auto& [of, last, next] : all)
    lines.push_back({of->how.name, of->message.name, of->at,
                     last ? minute(*last) : "-", minute(next)});
  std::cout << aligned(lines);
}

expected<exit_code> schedule(const std::vector<std::string>& names,
                             const surroundings& with) {
  const auto work = open_workspace(with, names);
  if (!work)
    return std::unexpected{work.error()};
  const auto all = read_all(*work);
  if (!all)
    return std::unexpected{all.error()};
  with.options.json ? print_json(*all) : print_text(*all);
  return exit_code::success;
}

} // namespace

void add_schedule(CLI::App& to, action& chosen) {
  auto names = std::make_shared<std::vector<std::string>>();
  auto* command = to.add_subcommand("schedule",
                                    "Show the last and next runs of schedules");
  command->add_option("QUEUE", *names, "Queues (default: all)");
  command->footer(schedule_example);
  command->callback([names, &chosen] {
    chosen = [names](const surroundings& with) {
      return schedule(*names, with);
    };
  });
}

} // namespace inboxctl
