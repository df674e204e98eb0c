#include <iostream>

#include <CLI/CLI.hpp>

#include "inbox/values/utf8.hpp"

#include "commands/actor_text.hpp"
#include "text_table.hpp"

namespace inboxctl {

using inbox::expected;

namespace {

constexpr auto stats_example
  = "Under attempts made, 0:20 1:3 means that 20 jobs have not run yet and\n"
    "3 jobs have run once. The keys with the most ready jobs and the longest\n"
    "waits follow; 20+ means at least 20, counted in a sample.\n"
    "Example:\n"
    "  inboxctl stats emails --json";

json outbox_json(const std::vector<counted_records>& all) {
  auto outboxes = json::array();
  for (const auto& [name, counts] : all)
    outboxes.push_back(
      {{"name", name},
       {"waiting", counts.waiting},
       {"processed", counts.processed},
       {"oldest_seconds", seconds_json(counts.oldest_seconds)}});
  return outboxes;
}

void print_json(const all_counted& all) {
  json whole{{"queues", queues_json(all.queues)}};
  if (!all.outboxes.empty())
    whole["outbox"] = outbox_json(all.outboxes);
  std::cout << document(whole);
}

void print_outboxes(const std::vector<counted_records>& all) {
  std::vector<std::vector<std::string>> lines{
    {"outbox", "waiting", "processed", "oldest waiting"}};
  for (const auto& [name, counts] : all)
    lines.push_back({name, std::to_string(counts.waiting),
                     std::to_string(counts.processed),
                     age_of(counts.oldest_seconds)});
  std::cout << aligned(lines);
}

void print_top_keys(const std::vector<counted>& all) {
  std::vector<std::vector<std::string>> lines{
    {"queue", "key", "ready", "oldest ready"}};
  for (const auto& queue : all)
    for (const auto& [key, ready, waited] : queue.top_keys.keys)
      lines.push_back(
        {queue.queue, key ? inbox::to_printable(*key, 60) : "(no key)",
         std::to_string(ready) + (queue.top_keys.is_sampled ? "+" : ""),
         age_of(waited)});
  if (lines.size() > 1)
    std::cout << '\n' << aligned(lines);
}

void print_text(const all_counted& all) {
  if (!all.queues.empty() || (all.outboxes.empty() && all.failures.empty()))
    std::cout << aligned(queue_lines(all.queues));
  print_top_keys(all.queues);
  std::cout << actor_reports_text(all.queues);
  if (!all.queues.empty() && !all.outboxes.empty())
    std::cout << '\n';
  if (!all.outboxes.empty())
    print_outboxes(all.outboxes);
}

expected<exit_code> stats(const std::vector<std::string>& names,
                          const surroundings& with) {
  const auto all = open_workspace(with, names, sections::both,
                                  unnamed_queues::stored)
                     .and_then(count_all);
  if (!all)
    return std::unexpected{all.error()};
  with.options.json ? print_json(*all) : print_text(*all);
  return all->complain(with.tell);
}

} // namespace

void add_stats(CLI::App& to, action& chosen) {
  auto names = std::make_shared<std::vector<std::string>>();
  auto* command = to.add_subcommand(
    "stats", "Count the jobs of queues and the records of outboxes");
  command->add_option("NAME", *names, "Queues and outboxes (default: all)");
  command->footer(stats_example);
  command->callback([names, &chosen] {
    chosen = [names](const surroundings& with) { return stats(*names, with); };
  });
}

} // namespace inboxctl
