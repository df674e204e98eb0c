#include <algorithm>
#include <iostream>

#include <CLI/CLI.hpp>

#include "commands/actor_guard.hpp"
#include "commands/mending.hpp"
#include "duration_option.hpp"

namespace inboxctl {

using inbox::expected;

namespace {

constexpr auto prune_example
  = "Unfinished jobs are never deleted. The age of a dead letter counts from "
    "when its last attempt was due (retry_after), or from created_at if that "
    "is later.\n"
    "Example:\n"
    "  inboxctl prune emails --older-than 7d\n"
    "  inboxctl prune emails --older-than 90d --dead --dry-run";

struct prune_line {
  std::vector<std::string> names;
  inbox::duration age{};
  bool dead = false;
  bool with_others = false;
  bool dry_run = false;
  actor_flags actors;
};

row_change pruning(const prune_line& line, const inbox::subscription& of,
                   const std::string& section) {
  const auto* finished = section == "outbox" ? "processed record"
                                             : "finished job";
  const auto run = [&](inbox::admin& admin, inbox::change_options options) {
    options.with_actors = line.actors.with_actors;
    return admin.prune(of, {line.age, line.dead, true}, options);
  };
  return {.of = of,
          .run = run,
          .would = "delete",
          .did = "deleted",
          .figure = "deleted",
          .row = line.dead ? "dead letter" : finished,
          .where = "of " + of.name,
          .deletes = true,
          .section = section};
}

std::vector<row_change> prunings(const prune_line& line,
                                 const workspace& work) {
  std::vector<row_change> all;
  for (const auto& q : work.queues)
    all.push_back(pruning(line, q.queue, "queue"));
  for (const auto& o : work.outboxes)
    all.push_back(pruning(line, o.records.queue, "outbox"));
  return all;
}

expected<exit_code> prune(const prune_line& line, const surroundings& with) {
  // Records of an outbox wait until somebody takes them: none is a dead letter.
  auto work = open_workspace(with, line.names,
                             line.dead ? sections::queues : sections::both);
  if (!work)
    return std::unexpected{work.error()};
  if (line.dead && !line.with_others)
    for (const auto& q : work->queues)
      if (const auto own = check_dead_are_own(*work, q.queue); !own)
        return std::unexpected{own.error()};
  auto ended = exit_code::success;
  auto told = json::array();
  for (const auto& one : prunings(line, *work)) {
    const auto done = change_rows(
      one, {.queue = one.of.name, .dry_run = line.dry_run}, *work, with.tell);
    if (!done)
      return std::unexpected{done.error()};
    work->undeclared_names.clear(); // one warning is enough
    ended = std::max(ended, code_of(*done));
    told.push_back(to_json(one, *done, line.dry_run));
    if (!with.options.json)
      std::cout << in_words(one, *done, line.dry_run);
  }
  if (with.options.json)
    std::cout << document({{"queues", std::move(told)}});
  return ended;
}

} // namespace

void add_prune(CLI::App& to, action& chosen) {
  auto line = std::make_shared<prune_line>();
  auto* command = to.add_subcommand(
    "prune", "Delete old finished jobs and processed records");
  command->add_option("NAME", line->names, "Queues and outboxes")->required();
  add_duration(*command, "--older-than", line->age,
               "Minimum time since they finished, as in 7d")
    ->required();
  command->add_flag("--dead", line->dead, "Delete dead letters instead");
  add_with_others(*command, line->with_others);
  add_with_actors(*command, line->actors);
  command->add_flag("--dry-run", line->dry_run,
                    "Show what would change, and change nothing");
  command->footer(prune_example);
  command->callback([line, &chosen] {
    chosen = [line](const surroundings& with) { return prune(*line, with); };
  });
}

} // namespace inboxctl
