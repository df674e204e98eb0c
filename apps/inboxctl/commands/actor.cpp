// Declares `inboxctl actor`. The commands for jobs do most of the work.

#include <CLI/CLI.hpp>

#include "commands/actor_list.hpp"
#include "commands/actor_send.hpp"
#include "commands/erase.hpp"
#include "commands/mail.hpp"
#include "commands/show.hpp"
#include "duration_option.hpp"
#include "whole_number.hpp"

namespace inboxctl {

namespace {

constexpr auto actor_example
  = "QUEUE is the name of the actors' type, and KEY the key that your program\n"
    "uses. Put -- before QUEUE if a key begins with a dash.\n"
    "Example:\n"
    "  inboxctl actor ask accounts ada deposit '{\"cents\": 5}'\n"
    "  inboxctl actor show accounts ada\n"
    "  inboxctl actor mail accounts                    # what has failed\n"
    "  inboxctl actor resend accounts --error timeout  # once that is fixed\n"
    "  inboxctl actor erase accounts ada";

/// A subcommand of `actor`, with the arguments that it parses.
template <class Arguments>
struct actor_command {
  CLI::App& command;
  Arguments& given;
};

struct actor_commands {
  CLI::App& parent;
  action& chosen;

  template <class Arguments>
  actor_command<Arguments>
  add(const char* name, const char* about, const char* footer,
      inbox::expected<exit_code> (*run)(const Arguments&,
                                        const surroundings&)) const {
    const auto given = std::make_shared<Arguments>();
    auto& command = *parent.add_subcommand(name, about);
    command.add_option("QUEUE", given->queue, "The actors' queue")->required();
    command.fallthrough()->footer(footer);
    command.callback([given, run, &target = chosen] {
      target = [given, run](const surroundings& with) {
        return run(*given, with);
      };
    });
    return {command, *given};
  }
};

CLI::Option* add_actor_key(CLI::App& command, auto& key) {
  return command.add_option("KEY", key, "The actor's key");
}

CLI::Option* add_message_number(CLI::App& command,
                                std::optional<std::int64_t>& number) {
  return command
    .add_option("NUMBER", number,
                "The message's number, as actor mail lists it")
    ->transform(decimal_number());
}

void add_actor_list(const actor_commands& to) {
  const auto [command, given] = to.add(
    "list", "List the actors of a queue, in the order of their keys",
    "Example:\n"
    "  inboxctl actor list accounts --prefix eu-",
    list_actors);
  command.add_option("--prefix", given.filter.prefix,
                     "Only actors whose key begins with this");
  command
    .add_option("--after", given.filter.after, "Only actors after this key")
    ->type_name("KEY");
  command
    .add_option("--limit", given.filter.limit,
                "Maximum number of actors, up to 1000")
    ->capture_default_str()
    ->type_name("N")
    ->transform(whole_number())
    ->check(CLI::Range(1, 1000).description(""));
}

void add_actor_show(const actor_commands& to) {
  const auto [command, given] = to.add(
    "show", "Show an actor's state, timers, errors and mail",
    "This does not run the actor.\n"
    "Example:\n"
    "  inboxctl actor show accounts ada",
    show_row);
  given.is_actor = true;
  add_actor_key(command, given.id)->required();
}

void add_actor_message(CLI::App& command, actor_message_arguments& given) {
  add_actor_key(command, given.key)->required();
  command.add_option("NAME", given.name, "The message's name")->required();
  command.add_option("JSON", given.fields, "The message's fields ({})");
  command
    .add_option("--request-key", given.request_key,
                "The actor handles only one message with this key")
    ->type_name("KEY");
}

void add_actor_ask(const actor_commands& to) {
  const auto [command, given] = to.add(
    "ask", "Send a request to an actor, and print its reply",
    "A new key starts a new actor. Exits with 1 after an error or a timeout.\n"
    "A timeout does not take the request back. With --request-key, you can\n"
    "repeat the command for 24 hours, and get the first request's reply.\n"
    "Example:\n"
    "  inboxctl actor ask accounts ada balance\n"
    "  inboxctl actor ask accounts ada deposit '{\"cents\": 5}' "
    "--request-key order-17",
    send_to_actor);
  given.waits = true;
  add_actor_message(command, given);
  add_duration(command, "--timeout", given.timeout, "How long to wait at most")
    ->default_str(inbox::to_string(given.timeout));
}

void add_actor_send(const actor_commands& to) {
  const auto [command, given] = to.add(
    "send", "Send a message to an actor, without waiting",
    "A new key starts a new actor. A message that fails is set aside.\n"
    "Example:\n"
    "  inboxctl actor send accounts ada deposit '{\"cents\": 5}'",
    send_to_actor);
  add_actor_message(command, given);
}

void add_actor_mail(const actor_commands& to) {
  const auto [command, given] = to.add(
    "mail", "List failed messages, or all the mail of one actor",
    "A message that keeps failing is set aside, and stays until you resend or\n"
    "discard it. Without KEY, this lists those of the whole queue.\n"
    "Example:\n"
    "  inboxctl actor mail accounts --error timeout\n"
    "  inboxctl actor mail accounts ada",
    run_mail);
  given.is_actor = true;
  add_actor_key(command, given.id);
  add_mail_filters(command, given.listing);
}

inbox::expected<exit_code> resend_to_actors(const mail_arguments& given,
                                            const surroundings& with) {
  if (!given.resends_all && !given.resend)
    return inbox::refuse(inbox::errc::invalid_setting,
                         "give KEY and NUMBER for one message, or --error for "
                         "all with that error; inboxctl actor mail lists them");
  return run_mail(given, with);
}

void add_actor_resend(const actor_commands& to) {
  const auto [command, given] = to.add(
    "resend", "Send failed messages again: one, or all with an error",
    "Each goes to the end of its actor's mailbox. --error keeps a message "
    "aside\n"
    "if its sender was told of the failure, and may have repeated it.\n"
    "If a message itself is wrong, send a correct one, and discard it.\n"
    "Example:\n"
    "  inboxctl actor resend accounts ada 1767323045000000\n"
    "  inboxctl actor resend accounts --error timeout --dry-run",
    resend_to_actors);
  given.is_actor = true;
  add_actor_key(command, given.id);
  add_message_number(command, given.resend);
  command
    .add_option("--error", given.listing.error,
                "All messages whose reason contains this, ignoring case")
    ->excludes("KEY")
    ->each([&all = given.resends_all](const std::string&) { all = true; });
  add_resend_options(command, given, "--error");
}

inbox::expected<exit_code> set_aside_of_actor(const mail_arguments& given,
                                              const surroundings& with) {
  if (!given.sets_hanging_aside && !given.aside.number)
    return inbox::refuse(inbox::errc::invalid_setting,
                         "give the NUMBER that inboxctl actor mail lists, or "
                         "--hanging");
  return run_mail(given, with);
}

void add_actor_set_aside(const actor_commands& to) {
  const auto [command, given] = to.add(
    "set-aside", "Take a message out of a mailbox, such as one that hangs",
    "The actor keeps its state, and goes on with its other mail. The "
    "message's\n"
    "sender gets an error. A timer has a negative number.\n"
    "Example:\n"
    "  inboxctl actor set-aside accounts ada --hanging\n"
    "  inboxctl actor set-aside accounts ada 4 --reason 'unknown order'",
    set_aside_of_actor);
  given.is_actor = true;
  add_actor_key(command, given.id)->required();
  add_message_number(command, given.aside.number);
  command
    .add_flag("--hanging", given.sets_hanging_aside,
              "The message whose handler does not return")
    ->excludes("NUMBER");
  command.add_option("--reason", given.aside.reason, "Why it is set aside");
}

void add_actor_discard(const actor_commands& to) {
  const auto [command, given] = to.add(
    "discard", "Delete a failed message for good",
    "Example:\n"
    "  inboxctl actor discard accounts ada 1767323045000000",
    run_mail);
  given.is_actor = true;
  add_actor_key(command, given.id)->required();
  add_message_number(command, given.discard)->required();
}

void add_actor_erase(const actor_commands& to) {
  const auto [command, given] = to.add(
    "erase", "Delete an actor from all tables, for good",
    "Deletes its state, timers, mail and replies. This cannot be undone.\n"
    "A later message starts a new actor, so stop sending to it first.\n"
    "Example:\n"
    "  inboxctl actor erase accounts zoe --dry-run",
    run_erase);
  given.is_by_key = given.is_actor = true;
  add_actor_key(command, given.id)->required();
  add_erase_options(command, given);
}

} // namespace

void add_actor(CLI::App& to, action& chosen) {
  auto* command = to.add_subcommand(
    "actor", "List, show, ask, repair and erase durable actors");
  command->require_subcommand(1);
  command->footer(actor_example);
  for (const auto add :
       {add_actor_list, add_actor_show, add_actor_ask, add_actor_send,
        add_actor_mail, add_actor_resend, add_actor_set_aside,
        add_actor_discard, add_actor_erase})
    add({.parent = *command, .chosen = chosen});
}

} // namespace inboxctl
