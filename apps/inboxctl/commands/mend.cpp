#include <CLI/CLI.hpp>

#include "commands/actor_guard.hpp"
#include "commands/mending.hpp"

namespace inboxctl {

using inbox::expected;

namespace {

constexpr auto redrive_example
  = "With its id or --unique, it also restores a cancelled durable actor whose "
    "key is unused.\n"
    "Example:\n"
    "  inboxctl list emails --state dead\n"
    "  inboxctl redrive emails --id 17 --id 23\n"
    "  inboxctl redrive emails --error timeout --since 2h --dry-run\n"
    "  inboxctl redrive books --id 5 --children\n"
    "  inboxctl redrive orders --id 9 --from-step charge\n"
    "  inboxctl redrive accounts --id 4 --skip-message";

constexpr auto wake_example
  = "Use it after a deployment has changed what workflows wait for. Each "
    "replays with the current code, and then continues or waits again. No wait "
    "ends early.\n"
    "Example:\n"
    "  inboxctl wake orders --id 17\n"
    "  inboxctl wake orders";

constexpr auto release_about
  = "Release running jobs, for example those of a dead process";

constexpr auto release_example
  = "The jobs become due at once and keep their attempt count. A process that "
    "still runs one loses it: another process may run the job too, and the "
    "first outcome is ignored.\n"
    "Example:\n"
    "  inboxctl list emails --state running\n"
    "  inboxctl release emails --id 17";

constexpr auto move_example
  = "The jobs keep their due time and start again at their first attempt. "
    "Running jobs stay. A different table gets the columns that both tables "
    "have; --dry-run names those that would be lost.\n"
    "Example:\n"
    "  inboxctl move emails --to newsletters --state delayed\n"
    "  inboxctl move emails --group emials --to emails   # a misspelt one";

struct redrive_line : rows_named {
  std::optional<std::string> to;
  bool with_others = false;
  bool children = false;
  std::optional<std::string> from_step;
  bool skip_message = false;
  bool with_told = false;
  job_filter filter{.state = "dead"};
  actor_flags actors;
};

struct move_line : rows_named {
  std::string to;
  std::optional<std::string> group;
  job_filter filter;
  actor_flags actors;
};

constexpr std::format_string<std::string> restored_actors_note
  = ", which restores {}";
constexpr std::format_string<std::string> moved_actors_note
  = ", with the state of {}, which no message reaches until it is moved back";

/// Asks before actors leave their queue.
expected<void> confirm_move(const workspace& work,
                            const std::vector<inbox::value>& ids,
                            const actor_flags& flags, const reporter& tell) {
  if (ids.empty())
    return {};
  auto admin = admin_of(work);
  return admin.find_actors(work.queues.front().queue, ids)
    .and_then([&](const std::vector<inbox::value>& actors) {
      return actors.empty()
               ? expected<void>{}
               : confirm(
                 "An actor gets messages only in the "
                 "queue that its key names. Move "
                   + named_actors_text(admin, work.queues.front().queue, actors)
                   + "?",
                 flags, tell);
    });
}

/// The dead letters that match, or else the cancelled actor with that key.
expected<std::vector<inbox::value>> find_redrivable(const job_finder& finder,
                                                    const redrive_line& line) {
  auto ids = line.to ? find_removable(finder, line.filter, line.actors)
                     : finder.ids(line.filter);
  if (!ids || !ids->empty() || !line.filter.is_unique_key || line.to)
    return ids;
  auto cancelled = line.filter;
  cancelled.state = "discarded";
  ids = finder.ids(cancelled);
  if (!ids || ids->empty())
    return ids;
  return admin_of(finder.work).find_actors(finder.queue, {&ids->back(), 1});
}

expected<exit_code> redrive(const redrive_line& line,
                            const surroundings& with) {
  return open_workspace(with, {line.queue})
    .and_then([&](const workspace& work) -> expected<exit_code> {
      const auto& queue = work.queues.front().queue;
      if (line.ids.empty() && !line.with_others)
        if (const auto own = check_dead_are_own(work, queue); !own)
          return std::unexpected{own.error()};
      if (line.to)
        warn_of_stranger(work, queue.description, *line.to);
      const bool searches = line.filter.needs_search();
      const job_finder finder{work, queue, with.tell};
      const auto ids = searches ? find_redrivable(finder, line)
                                : ids_given(line.ids);
      if (!ids)
        return std::unexpected{ids.error()};
      if (!line.dry_run && line.to && *line.to != queue.group())
        if (auto agreed = confirm_move(work, *ids, line.actors, with.tell);
            !agreed)
          return std::unexpected{std::move(agreed.error())};
      const auto run = [&](inbox::admin& admin, inbox::change_options options) {
        options.with_actors = line.actors.with_actors;
        options.with_told = line.with_told;
        return admin.redrive(queue,
                             {*ids, line.to, true, line.children,
                              line.from_step, line.skip_message, searches},
                             options);
      };
      return mend(
        {.of = queue,
         .run = run,
         .would = "redrive",
         .did = "redrove",
         .figure = "redriven",
         .row = "dead letter",
         .where = "into " + line.to.value_or(line.queue),
         .other = "is not a dead letter of " + line.queue,
         .destination = queue.description.name().qualified(),
         .matches = searches ? std::optional{ids->size()} : std::nullopt,
         .for_actors = line.to ? moved_actors_note : restored_actors_note},
        line, work, with);
    });
}

expected<exit_code> release(const rows_named& line, const surroundings& with) {
  return open_workspace(with, {line.queue})
    .and_then([&](const workspace& work) {
      const auto& queue = work.queues.front().queue;
      const auto run = [&](inbox::admin& admin, const auto& options) {
        return admin.release(queue, ids_given(line.ids), options);
      };
      return mend({.of = queue,
                   .run = run,
                   .would = "release",
                   .did = "released",
                   .figure = "released",
                   .row = "job",
                   .where = "of " + line.queue,
                   .other = "is not running in " + line.queue,
                   .warning = "taken from the workers that were running them"},
                  line, work, with);
    });
}

expected<exit_code> wake(const rows_named& line, const surroundings& with) {
  return open_workspace(with, {line.queue})
    .and_then([&](const workspace& work) {
      const auto& queue = work.queues.front().queue;
      const auto run = [&](inbox::admin& admin, const auto& options) {
        return admin.wake(queue, ids_given(line.ids), options);
      };
      return mend(
        {.of = queue,
         .run = run,
         .would = "wake",
         .did = "woke",
         .figure = "woken",
         .row = "workflow",
         .where = "of " + line.queue,
         .other = "is not waiting for a signal, a message or a time in "
                  + line.queue},
        line, work, with);
    });
}

expected<exit_code> move(const move_line& line, const surroundings& with) {
  return open_workspace(with, {line.queue, line.to})
    .and_then([&](const workspace& work) -> expected<exit_code> {
      const auto& from = work.queues.front().queue;
      const auto& to = work.queues.back().queue;
      if (line.group && !from.description.has(inbox::column_role::group))
        return inbox::refuse(inbox::errc::declaration,
                             "the table of " + line.queue
                               + " has no group column; leave --group out");
      const bool searches = line.filter.needs_search();
      if (searches && (line.group || !line.ids.empty()))
        return inbox::refuse(inbox::errc::invalid_setting,
                             "with ids or --group, use --state delayed, which "
                             "includes waiting jobs");
      const job_finder finder{work, from, with.tell};
      const auto ids = searches ? finder.ids(line.filter) : ids_given(line.ids);
      if (!ids)
        return std::unexpected{ids.error()};
      if (!line.dry_run && !line.group)
        if (auto agreed = confirm_move(work, *ids, line.actors, with.tell);
            !agreed)
          return std::unexpected{std::move(agreed.error())};
      const auto run = [&](inbox::admin& admin, inbox::change_options options) {
        options.with_actors = line.actors.with_actors;
        return admin.move(
          from, to, {*ids, line.filter.stored_state(), line.group}, options);
      };
      return mend(
        {.of = from,
         .run = run,
         .would = "move",
         .did = "moved",
         .figure = "moved",
         .row = "job",
         .where = "of " + line.group.value_or(line.queue) + " into " + line.to,
         .other = "is not waiting in " + line.group.value_or(line.queue),
         .destination = to.description.name().qualified(),
         .matches = searches ? std::optional{ids->size()} : std::nullopt,
         .for_actors = moved_actors_note},
        line, work, with);
    });
}

/// A command whose line is parsed into a `Line`.
template <class Line>
CLI::App* add(CLI::App& to, action& chosen, const char* name, const char* about,
              expected<exit_code> (*does)(const Line&, const surroundings&),
              std::shared_ptr<Line> line = std::make_shared<Line>()) {
  auto* command = to.add_subcommand(name, about);
  add_rows(*command, *line);
  command->callback([line, does, &chosen] {
    chosen = [line, does](const surroundings& with) {
      return does(*line, with);
    };
  });
  return command;
}

} // namespace

void add_redrive(CLI::App& to, action& chosen) {
  auto line = std::make_shared<redrive_line>();
  auto* command = add(to, chosen, "redrive",
                      "Put dead letters back into their queue, due now",
                      redrive, line);
  command->add_option("--to", line->to, "Target group, if not the queue's own")
    ->type_name("GROUP");
  command->add_flag(
    "--children", line->children,
    "Also run the jobs' dead children again, and wait for them");
  command
    ->add_option("--from-step", line->from_step,
                 "Run the workflows again from this step")
    ->type_name("NAME");
  command->add_flag("--skip-message", line->skip_message,
                    "Set the message that each workflow received last aside");
  command->add_flag("--with-told", line->with_told,
                    "Also jobs whose senders were told of the failure");
  add_conditions(*command, line->filter);
  add_with_others(*command, line->with_others);
  add_with_actors(*command, line->actors);
  add_yes(*command, line->actors);
  command->footer(redrive_example);
}

void add_release(CLI::App& to, action& chosen) {
  add(to, chosen, "release", release_about, release)->footer(release_example);
}

void add_wake(CLI::App& to, action& chosen) {
  add(to, chosen, "wake", "Replay waiting workflows with the current code",
      wake)
    ->footer(wake_example);
}

void add_move(CLI::App& to, action& chosen) {
  auto line = std::make_shared<move_line>();
  auto* command = add(to, chosen, "move", "Move waiting jobs to another queue",
                      move, line);
  command->add_option("--to", line->to, "The target queue")
    ->type_name("QUEUE")
    ->required();
  command
    ->add_option(
      "--group", line->group,
      "Move the jobs of this group, which need not belong to a queue")
    ->type_name("GROUP");
  add_state(*command, line->filter, {"ready", "delayed", "waiting"});
  add_with_actors(*command, line->actors);
  add_yes(*command, line->actors);
  command->footer(move_example);
}

} // namespace inboxctl
