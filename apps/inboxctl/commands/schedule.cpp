#include <iostream>

#include <CLI/CLI.hpp>

#include "inbox/admin/slot_line.hpp"
#include "inbox/schedule/cron_expression.hpp"

#include "json_text.hpp"
#include "text_table.hpp"
#include "workspace.hpp"

namespace inboxctl {

using inbox::expected;

namespace {

constexpr auto schedule_example
  = "A slot is a time at which a queue gets a row. All times are UTC.\n"
    "\n"
    "Example:\n"
    "  inboxctl schedule reports";

struct slots {
  const inbox::scheduled_rows* of;
  std::optional<inbox::time_point> last; ///< nothing until one was taken
  inbox::time_point next;
};

expected<slots> read_slots(const workspace& work, inbox::connection& through,
                           const inbox::scheduled_rows& of) {
  const auto when = inbox::cron_expression::parse(of.at);
  if (!when)
    return tl::unexpected{when.error()};
  const auto& queue = work.config.find(of.message.name)->queue;
  const inbox::slot_line line{work.database().speaks(),
                              queue.description.name(), of.how.name};
  const auto seen = line.read(through);
  if (!seen)
    return tl::unexpected{explain(seen.error(), queue)};
  slots all{&of, std::nullopt, when->next(inbox::host_now())};
  // A line begins with the moment at which the schedule did.
  const auto before = std::chrono::microseconds{1};
  if (*seen && when->next((*seen)->slot - before) == (*seen)->slot)
    all.last = (*seen)->slot;
  return all;
}

expected<std::vector<slots>> read_all(const workspace& work) {
  auto through = connect(work.database());
  if (!through)
    return tl::unexpected{std::move(through.error())};
  std::vector<slots> all;
  for (const auto& s : work.schedules) {
    auto read = read_slots(work, **through, s);
    if (!read)
      return tl::unexpected{std::move(read.error())};
    all.push_back(*read);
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
    {"schedule", "queue", "at", "last slot", "next slot"}};
  for (const auto& [of, last, next] : all)
    lines.push_back({of->how.name, of->message.name, of->at,
                     last ? minute(*last) : "-", minute(next)});
  std::cout << aligned(lines);
}

expected<exit_code> schedule(const std::vector<std::string>& names,
                             const surroundings& with) {
  const auto work = open_workspace(with, names);
  if (!work)
    return tl::unexpected{work.error()};
  const auto all = read_all(*work);
  if (!all)
    return tl::unexpected{all.error()};
  with.options.json ? print_json(*all) : print_text(*all);
  return exit_code::success;
}

} // namespace

void add_schedule(CLI::App& to, action& chosen) {
  auto names = std::make_shared<std::vector<std::string>>();
  auto* command = to.add_subcommand(
    "schedule",
    "Show when queues got rows by schedules, and get the next ones");
  command->add_option("QUEUE", *names, "Queues; all of them without a name");
  command->footer(schedule_example);
  command->callback([names, &chosen] {
    chosen = [names](const surroundings& with) {
      return schedule(*names, with);
    };
  });
}

} // namespace inboxctl
