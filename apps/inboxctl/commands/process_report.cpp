#include "commands/process_report.hpp"

#include <algorithm>
#include <format>
#include <iostream>
#include <map>

#include "inbox/table/served_queues.hpp"
#include "inbox/values/text/lists.hpp"
#include "inbox/values/utf8.hpp"

namespace inboxctl {

namespace {

std::string process_line(const inbox::process_status& process) {
  std::vector<std::string> parts;
  for (const auto& queue : process.queues)
    parts.push_back(
      queue.name()
      + (inbox::can_start_jobs(queue)
           ? ""
           : " (cannot start jobs; check its log and its nodes)")
      + (queue.nodes.empty()
           ? ""
           : std::format(" (nodes: {})", inbox::comma_list(queue.nodes))));
  for (const auto& schedule : process.schedules)
    parts.push_back("schedule " + schedule);
  return std::format(
    "{}, pid {}, version {}, seen {} s ago: {}", process.host, process.pid,
    process.version,
    std::max<std::int64_t>(
      (inbox::host_now() - process.seen_at) / std::chrono::seconds{1}, 0),
    inbox::comma_list(parts));
}

} // namespace

process_report::process_report(inbox::admin& admin, const workspace& work) {
  std::map<std::string, inbox::process_list> by_schema;
  for (const auto& configured : work.queues) {
    const auto& queue = configured.queue;
    const auto [entry, is_new] = by_schema.try_emplace(
      std::string{queue.description.name().schema()});
    auto& living = entry->second;
    if (is_new) {
      auto read = admin.processes(queue);
      if (!read && read.error().code() == inbox::errc::statement)
        errors_.push_back(read.error().message());
      living = std::move(read).value_or(std::nullopt);
    }
    if (!living)
      continue;
    if (is_new)
      processes_.insert(processes_.end(), living->begin(), living->end());
    if (!work.has_only_placeholder
        && std::ranges::none_of(*living, [&](const auto& process) {
             return inbox::can_run_queue(process, queue);
           }))
      unserved_.emplace_back("queue", queue.name);
    for (const auto& schedule : work.schedules)
      if (schedule.message.name == queue.name
          && std::ranges::none_of(*living, [&](const auto& process) {
               return std::ranges::count(process.schedules, schedule.how.name)
                      > 0;
             }))
        unserved_.emplace_back("schedule", schedule.how.name);
  }
}

void process_report::print_text() const {
  for (const auto& error : errors_)
    std::cout << std::format("processes: unknown\n  warning  {}\n"
                             "           let the user select, insert, update "
                             "and delete in inbox_processes\n",
                             inbox::to_printable(error, 300));
  if (processes_.empty() && unserved_.empty())
    return;
  std::cout << std::format("processes: {} seen within a minute\n",
                           processes_.size());
  for (const auto& process : processes_)
    std::cout << "  ok       "
              << inbox::to_printable(process_line(process), 2000) << '\n';
  for (const auto& [kind, name] : unserved_)
    std::cout << std::format("  warning  no process serves the {} {}\n", kind,
                             name);
}

void process_report::add_to(json& document) const {
  document["processes"] = document["unserved"] = json::array();
  for (const auto& process : processes_)
    document["processes"].push_back(inbox::process_json<json>(process));
  for (const auto& [kind, name] : unserved_)
    document["unserved"].push_back({{kind, name}});
}

} // namespace inboxctl
