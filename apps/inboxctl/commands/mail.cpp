#include "commands/mail.hpp"

#include <algorithm>
#include <format>
#include <iostream>

#include <CLI/CLI.hpp>

#include "commands/actor_keys.hpp"
#include "commands/mail_list.hpp"
#include "commands/rejected_rows.hpp"
#include "octets.hpp"
#include "whole_number.hpp"
#include "workspace.hpp"

namespace inboxctl {

namespace {

constexpr auto mail_example
  = "Without ID, lists the messages that were set aside in the whole queue.\n"
    "They stay until they are sent again or discarded. A dead workflow stays\n"
    "dead until it is redriven. For durable actors, see inboxctl actor.\n"
    "Example:\n"
    "  inboxctl mail chats room-7 --by-key\n"
    "  inboxctl mail chats --error timeout --resend-all\n"
    "  inboxctl mail chats 17 --set-aside 4 --reason 'unknown member'\n"
    "  inboxctl mail chats 17 --set-aside-received next\n"
    "  inboxctl mail chats 17 --resend 1767323045000000";

std::string fate_of(inbox::admin& admin, const inbox::subscription& queue,
                    const inbox::hanging_message& message) {
  const auto actor
    = admin.show_actor(queue, message.key).value_or(inbox::actor_details{});
  for (const auto& timer : actor.timers)
    if (message.number < 0 && timer.failures > 0
        && timer.message.starts_with("{" + json_string(message.name)))
      return std::format(
        "the timer \"{}\" rests until {}, unless the actor sets it again",
        timer.name, inbox::to_rfc3339(timer.due));
  return std::format("set the message \"{}\" aside", message.name);
}

inbox::expected<std::string> set_hanging_aside(inbox::admin& admin,
                                               const inbox::subscription& queue,
                                               const inbox::value& id,
                                               const mail_arguments& given,
                                               bool as_json) {
  const auto actors = admin.describe_actors(queue, {&id, 1});
  if (!actors)
    return std::unexpected{actors.error()};
  if (actors->empty())
    return inbox::refuse(inbox::errc::no_such_job,
                         "job " + id_text(id) + " is no durable actor");
  const auto& key = actors->front().key;
  return (given.aside.reason == inbox::set_aside_options{}.reason
            ? admin.set_hanging_aside(queue, key)
            : admin.set_hanging_aside(queue, key, given.aside.reason))
    .transform([&](const inbox::hanging_message& message) {
      if (as_json)
        return document({{"result", "set_aside"},
                         {"actor", message.key},
                         {"message", message.name},
                         {"process", message.process}});
      return printable(std::format(
               "{}; the actor \"{}\" keeps its state. To free the blocked "
               "worker, restart the process on {}",
               fate_of(admin, queue, message), message.key, message.process))
             + '\n';
    });
}

exit_code print_resent(const inbox::change_result& result, bool dry_run,
                       const surroundings& with) {
  json summary{{"resent", result.rows},
               {"kept", result.kept},
               {"dry_run", dry_run},
               {"error", result.why ? json(result.why->message()) : json()}};
  add_rejected(result.rejected, summary);
  auto text = std::format("{} {} message{} again\n",
                          dry_run ? "would send" : "sent", result.rows,
                          result.rows == 1 ? "" : "s");
  if (result.why)
    text += std::format("kept {} aside: {}\n", result.kept,
                        printable(result.why->message()));
  std::cout << (with.options.json ? document(summary) : text);
  report_rejected(result.rejected, with.tell);
  // Messages that the command's own rules keep aside are no failure.
  const auto is_rejected = [](const inbox::rejected_row& row) {
    return !row.why.native().empty();
  };
  return std::ranges::any_of(result.rejected, is_rejected) ? exit_code::failed
                                                           : exit_code::success;
}

/// @returns what the command prints.
inbox::expected<std::string> apply_to_mail(const workspace& work,
                                           inbox::admin& admin,
                                           const inbox::value& id,
                                           const mail_arguments& given,
                                           bool as_json) {
  const auto& queue = work.queues.front().queue;
  const auto report = [as_json](const char* result, const char* text) {
    return [=](const auto&...) {
      return as_json ? document({{"result", result}}) : std::string{text};
    };
  };
  if (given.sets_hanging_aside)
    return set_hanging_aside(admin, queue, id, given, as_json);
  if (given.aside.number || given.aside.step)
    return admin.set_aside(queue, id, given.aside)
      .transform(
        report("set_aside", given.aside.number.value_or(0) < 0
                              ? "set the message aside; the tick of a "
                                "repeating timer waits for an hour instead\n"
                              : "set the message aside\n"));
  if (given.resend)
    return admin.resend_message(queue, id, *given.resend, given.topic)
      .transform(report("resent", "sent the message again\n"));
  if (given.discard)
    return admin.discard_message(queue, id, *given.discard)
      .transform(report("discarded", "discarded the message\n"));
  return admin.mail(queue, id, given.listing)
    .transform([&](const inbox::mail_page& page) {
      if (page.messages.empty()) // messages can outlive all jobs of a queue
        warn_of_unknown_queues(work, admin);
      return as_json ? document(mail_json(page)) : mail_text(page);
    });
}

/// NULL stands for the whole queue. A message that was set aside outlives its
/// actor's job, so it names that job itself.
inbox::expected<inbox::value> find_mail_owner(inbox::admin& admin,
                                              const inbox::subscription& queue,
                                              const mail_arguments& given) {
  if (!given.id)
    return inbox::value{};
  if (!given.is_actor)
    return given.is_by_key ? find_actor(admin, queue, *given.id)
                           : inbox::value{*given.id};
  const auto number = given.resend ? given.resend : given.discard;
  if (!number)
    return find_typed_actor(admin, queue, *given.id);
  const auto page = admin.mail(
    queue, {},
    {.limit = 1000, .after = std::max<std::int64_t>(*number, 1) - 1});
  if (!page)
    return std::unexpected{explain(page.error(), queue)};
  for (const auto& message : page->messages)
    if (message.number == number && message.actor_key == given.id)
      return inbox::value{message.job};
  return inbox::refuse(
    inbox::errc::invalid_setting,
    std::format("the actor \"{}\" has no message {} that is set aside; "
                "inboxctl actor mail lists its messages",
                printable(*given.id), *number));
}

/// Each change needs a job, and excludes the others.
void add_mail_changes(CLI::App& command, mail_arguments& given) {
  std::vector<CLI::Option*> earlier{
    command
      .add_flag("--set-aside-hanging", given.sets_hanging_aside,
                "Set the message aside whose handler hangs")
      ->needs("ID")};
  const auto add = [&](const char* name, auto& target, const char* type,
                       const char* about) {
    auto* option = command.add_option(name, target, about);
    for (auto* other : earlier)
      option->excludes(other);
    return earlier.emplace_back(option->type_name(type)->needs("ID"));
  };
  add("--set-aside", given.aside.number, "NUMBER",
      "Set an unread message aside")
    ->transform(decimal_number());
  add("--set-aside-received", given.aside.step, "NAME",
      "Set the message of this receive aside, and forget the steps after it");
  add("--resend", given.resend, "NUMBER",
      "Send a message again that was set aside")
    ->transform(decimal_number());
  add("--discard", given.discard, "NUMBER",
      "Delete a message that was set aside")
    ->transform(decimal_number());
  command.add_option("--reason", given.aside.reason, "Why it is set aside");
  command.add_option("--topic", given.topic, "The topic to send it to")
    ->needs("--resend");
}

} // namespace

inbox::expected<exit_code> run_mail(const mail_arguments& given,
                                    const surroundings& with) {
  const auto work = open_workspace(with, {given.queue});
  if (!work)
    return std::unexpected{work.error()};
  const auto& queue = work->queues.front().queue;
  auto admin = admin_of(*work);
  if (given.resends_all)
    return admin
      .resend_messages(queue, given.listing.error,
                       {.dry_run = given.dry_run, .with_told = given.with_told})
      .transform_error(explaining(queue))
      .transform([&](const inbox::change_result& result) {
        return print_resent(result, given.dry_run, with);
      });
  return find_mail_owner(admin, queue, given)
    .and_then([&](const inbox::value& job) {
      return apply_to_mail(*work, admin, job, given, with.options.json)
        .transform_error([&](const inbox::failure& why) {
          return with_key_hint(explain(why, queue), given.id.value_or(""),
                               given.is_by_key || given.is_actor);
        });
    })
    .transform_error([&](inbox::failure error) {
      warn_of_unknown_queues(*work, admin, error);
      return error;
    })
    .transform([](const std::string& output) {
      std::cout << output;
      return exit_code::success;
    });
}

void add_mail_filters(CLI::App& command, inbox::mail_options& listing) {
  command
    .add_option("--limit", listing.limit,
                "The most messages of each state (50)")
    ->transform(whole_number());
  command
    .add_option("--after", listing.after, "Only messages with a greater number")
    ->type_name("NUMBER")
    ->transform(decimal_number());
  command.add_option("--error", listing.error,
                     "Only messages that were set aside with this text");
}

void add_resend_options(CLI::App& command, mail_arguments& given,
                        const std::string& resend_all) {
  command.add_flag("--dry-run", given.dry_run, "Only count them")
    ->needs(resend_all);
  command
    .add_flag("--with-told", given.with_told,
              "Also those whose senders were told of the failure")
    ->needs(resend_all);
}

void add_mail(CLI::App& to, action& chosen) {
  const auto given = std::make_shared<mail_arguments>();
  auto* command = to.add_subcommand(
    "mail", "List, set aside or resend the messages of workflows");
  command->add_option("QUEUE", given->queue, "The queue")->required();
  command->add_option("ID", given->id, "The job's id");
  command->add_flag("--by-key", given->is_by_key, "ID is a unique key")
    ->needs("ID");
  add_mail_filters(*command, given->listing);
  command
    ->add_flag("--resend-all", given->resends_all, "Send all of those again")
    ->needs("--error")
    ->excludes("ID", "--limit", "--after");
  add_resend_options(*command, *given, "--resend-all");
  add_mail_changes(*command, *given);
  command->footer(mail_example);
  command->callback([given, &chosen] {
    chosen = [given](const surroundings& with) {
      return run_mail(*given, with);
    };
  });
}

} // namespace inboxctl
