#include "commands/erase.hpp"

#include <format>
#include <iostream>

#include <CLI/CLI.hpp>

#include "commands/actor_keys.hpp"
#include "json_text.hpp"
#include "octets.hpp"
#include "workspace.hpp"

namespace inboxctl {

namespace {

constexpr auto erase_example
  = "Deletes the payload, steps, mail and replies. This cannot be undone.\n"
    "An unfinished job is cancelled first.\n"
    "For a durable actor, see inboxctl actor erase.\n"
    "Example:\n"
    "  inboxctl erase emails 17\n"
    "  inboxctl erase orders order-17 --by-key --dry-run";

/// `the actor "zoe" of accounts (jobs: 1, replies: 2)`
std::string erased_text(const erase_arguments& given,
                        const inbox::erase_result& result) {
  auto text = !result.actor_key.empty()
                ? std::format("the actor \"{}\"", result.actor_key)
              : given.is_by_key ? std::format("the key \"{}\"", given.id)
                                : "job " + given.id;
  text += std::format(" of {} (jobs: {}", given.queue, result.jobs);
  for (const auto& [name, count] : {std::pair{"unread messages", result.unread},
                                    {"set aside", result.set_aside},
                                    {"replies", result.replies},
                                    {"in inbox.signals", result.routed}})
    if (count > 0)
      text += std::format(", {}: {}", name, count);
  return printable(text + ')');
}

void print_erased(const erase_arguments& given,
                  const inbox::erase_result& result, bool as_json) {
  if (!as_json) {
    std::cout << (given.dry_run ? "would erase " : "erased ")
              << erased_text(given, result) << '\n';
    return;
  }
  std::cout << document(
    {{"queue", given.queue},
     {"actor", result.actor_key.empty() ? json() : json(result.actor_key)},
     {"dry_run", given.dry_run},
     {"jobs", result.jobs},
     {"unread", result.unread},
     {"set_aside", result.set_aside},
     {"replies", result.replies},
     {"routed", result.routed}});
}

} // namespace

inbox::expected<exit_code> run_erase(const erase_arguments& given,
                                     const surroundings& with) {
  const auto work = open_workspace(with, {given.queue});
  auto admin = work.and_then(open_admin);
  if (!admin)
    return std::unexpected{admin.error()};
  const auto& queue = work->queues.front().queue;
  if (given.is_actor && !find_typed_actor(*admin, queue, given.id)
      && admin->find_by_key(queue, given.id))
    return inbox::refuse(
      inbox::errc::no_such_job,
      std::format("{} has no actor with the key \"{}\", but a job "
                  "with that unique key; see inboxctl erase",
                  printable(given.queue), printable(given.id)));
  const auto erase = [&](bool dry_run) {
    return admin
      ->erase(queue,
              {.id = given.is_by_key ? inbox::value{} : inbox::value{given.id},
               .key = given.is_by_key ? std::optional{given.id} : std::nullopt,
               .dry_run = dry_run})
      .transform_error([&](const inbox::failure& why) {
        return with_key_hint(explain(why, queue), given.id, given.is_by_key);
      });
  };
  const auto ask = [&](const inbox::erase_result& found) {
    return confirm("Erase " + erased_text(given, found) + " for good?",
                   given.flags, with.tell);
  };
  return (given.dry_run || !would_ask(given.flags) ? inbox::expected<void>{}
                                                   : erase(true).and_then(ask))
    .and_then([&] { return erase(given.dry_run); })
    .transform([&](const inbox::erase_result& result) {
      print_erased(given, result, with.options.json);
      return exit_code::success;
    });
}

void add_erase_options(CLI::App& command, erase_arguments& given) {
  command.add_flag("--dry-run", given.dry_run,
                   "Count the rows, and change nothing");
  command.add_flag("--yes", given.flags.assumes_yes,
                   "Do not ask at a terminal");
}

void add_erase(CLI::App& to, action& chosen) {
  const auto given = std::make_shared<erase_arguments>();
  auto* command = to.add_subcommand("erase",
                                    "Delete one job from all tables, for good");
  command->add_option("QUEUE", given->queue, "The queue")->required();
  command->add_option("ID", given->id, "The job's id")->required();
  command->add_flag("--by-key", given->is_by_key, "ID is a unique key");
  add_erase_options(*command, *given);
  command->footer(erase_example);
  command->callback([given, &chosen] {
    chosen = [given](const surroundings& with) {
      return run_erase(*given, with);
    };
  });
}

} // namespace inboxctl
