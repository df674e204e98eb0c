#include "commands/signal.hpp"

#include <iostream>

#include <CLI/CLI.hpp>

#include "commands/actor_guard.hpp"
#include "commands/actor_keys.hpp"
#include "commands/job_status.hpp"
#include "duration_option.hpp"
#include "inbox/steps/ask.hpp"
#include "inbox/steps/detail/typed_actor.hpp"
#include "json_text.hpp"
#include "octets.hpp"

namespace inboxctl {

namespace {

constexpr auto signal_example
  = "A job takes one signal of each name, and keeps one that comes early.\n"
    "Exits with 1 if the wait has timed out or the job has finished.\n"
    "Example:\n"
    "  inboxctl signal orders 17 approved '{\"by\": \"ada\"}'\n"
    "  inboxctl signal orders order-17 approved --by-key";

constexpr auto message_example
  = "A workflow receives the messages of a topic in order, each once.\n"
    "Exits with 1 if the job has finished, or if --wait gets an error or no\n"
    "reply. A timeout does not take the request back.\n"
    "For a durable actor, see inboxctl actor.\n"
    "Example:\n"
    "  inboxctl message chats room-7 posts '\"hello\"' --by-key --start '{}'\n"
    "  inboxctl message chats room-7 count --by-key --wait --timeout 5s";

std::string_view signal_sentence(inbox::signal_result result) {
  using enum inbox::signal_result;
  switch (result) {
    case delivered: return "delivered: the workflow continues";
    case stored: return "stored until the workflow asks for it";
    case duplicate:
      return "not stored: the job already has this signal or message";
    case too_late: break;
  }
  return "too late: the wait has timed out, or the job has finished";
}

/// What the job of a signal that was not delivered is doing.
struct signal_receiver {
  std::optional<inbox::job_wait> wait{};
  std::string advice{}; ///< for a stored signal
  std::optional<inbox::actor_summary> actor{};
};

/// Naming the open wait exposes a misspelled signal.
signal_receiver read_receiver(const workspace& work, inbox::admin& admin,
                              const signal_arguments& given) {
  const auto& queue = work.queues.front().queue;
  const auto id = given.is_by_key ? admin.find_by_key(queue, given.id)
                                  : inbox::value{given.id};
  if (!id)
    return {};
  const auto job = given.queue + " --id " + inbox::id_text(*id);
  if (auto wait = read_status(work, admin, queue, *id).wait)
    return {.wait = std::move(wait),
            .advice = "; if new code waits for it, run inboxctl wake " + job};
  if (const auto dead = admin.show(queue, *id,
                                   inbox::job_location::dead_letters);
      dead && *dead)
    return {.advice = "; the job is dead, and reads it after inboxctl redrive "
                      + job};
  return {};
}

void print_signal_result(inbox::signal_result result,
                         const signal_receiver& receiver, bool as_json) {
  json fields{{"result", to_string(result)}};
  std::string text{signal_sentence(result)};
  if (const auto& wait = receiver.wait) {
    fields["waiting_for"] = to_string(*wait);
    text += "; the job is " + wait_text(*wait);
  }
  if (result == inbox::signal_result::stored)
    text += receiver.advice;
  if (const auto& actor = receiver.actor;
      actor && actor->status < inbox::actor_status::dead
      && result <= inbox::signal_result::stored)
    text = std::string{to_string(result)}
           + ": it is in the mailbox of the actor \"" + actor->key + "\"";
  std::cout << (as_json ? document(fields) : printable(text) + '\n');
}

/// The actor chooses the code of an error, so it does not decide the exit code.
exit_code print_reply(const inbox::expected<std::string>& reply,
                      const surroundings& with) {
  if (with.options.json)
    std::cout << document(
      {{"reply", reply ? json(*reply) : json()},
       {"error", reply ? json() : json(reply.error().message())},
       {"error_code", reply ? json() : json(to_string(reply.error().code()))},
       {"refusal_code", reply || reply.error().refusal_code().empty()
                          ? json()
                          : json(reply.error().refusal_code())},
       {"fate", reply ? json() : json(to_string(reply.error().fate()))}});
  else if (reply)
    std::cout << *reply << '\n';
  if (reply)
    return exit_code::success;
  with.tell.complain(printable(reply.error().to_string()));
  return exit_code::failed;
}

bool is_for_typed_actor(const inbox::subscription& queue,
                        const inbox::job_signal& message) {
  return has_actor_topic(message) && message.start.value_or("{}") == "{}"
         && is_actor_key(queue, message.key.value_or(""));
}

std::optional<inbox::actor_summary>
read_receiving_actor(inbox::admin& admin, const inbox::subscription& queue,
                     const inbox::job_signal& message) {
  if (!is_for_typed_actor(queue, message))
    return std::nullopt;
  const auto id = admin.find_by_key(queue, message.key.value_or(""));
  const auto found = id ? read_actors(admin, queue, {&*id, 1}) : actors_by_id{};
  return found.empty() ? std::nullopt : std::optional{found.begin()->second};
}

/// What the receiver of a request that has timed out is doing, if that is
/// known.
std::string explain_silence(const workspace& work, inbox::admin& admin,
                            const signal_arguments& given) {
  const auto& queue = work.queues.front().queue;
  if (const auto actor = read_receiving_actor(admin, queue, given.signal))
    return "; the status of \"" + actor->key + "\" is "
           + std::string{to_string(actor->status)}
           + (actor->last_error.empty() ? "" : " (" + actor->last_error + ")")
           + ", and inboxctl actor show lists its mail";
  const auto wait = read_receiver(work, admin, given).wait;
  return wait ? "; the job is " + wait_text(*wait) : "";
}

inbox::expected<exit_code> run_signal(signal_arguments given,
                                      const surroundings& with) {
  const auto work = open_workspace(with, {given.queue});
  if (!work)
    return std::unexpected{work.error()};
  const auto& queue = work->queues.front().queue;
  auto admin = admin_of(*work);
  auto& signal = given.signal;
  const bool is_call = has_actor_topic(signal);
  const auto is_unused_bare_key = [&] {
    return !is_actor_key(queue, given.id)
           && !admin.actor_state(queue, given.id);
  };
  if (given.is_by_key) {
    if (is_call)
      given.id = to_unique_key(admin, queue, given.id);
    // A finished job may have had the bare key.
    if (is_call && signal.start && is_unused_bare_key()
        && holds_actors(admin, queue))
      given.id = inbox::detail::actor_key(queue, given.id);
    warn_of_empty_key(*work, given.id);
    signal.key = given.id;
  } else {
    signal.job = given.id;
  }
  if (auto valid = check_mail_is_read(*work, admin, signal); !valid)
    return std::unexpected{std::move(valid).error()};
  if (is_call && signal.start == "{}" && is_unused_bare_key())
    work->log({.level = inbox::log_level::warning,
               .text = "this starts a workflow; for a durable actor, use "
                       "inboxctl actor send",
               .fields = {{"key", given.id}}});
  return send_and_print(*work, admin, std::move(given), with);
}

CLI::App* add_sender(CLI::App& to, action& chosen,
                     const std::shared_ptr<signal_arguments>& given) {
  const bool is_message = given->signal.is_message;
  auto* command = is_message ? to.add_subcommand(
                    "message", "Send a message to a workflow's mailbox")
                             : to.add_subcommand("signal",
                                                 "Send a signal to a workflow");
  command->add_option("QUEUE", given->queue, "The queue")->required();
  command->add_option("ID", given->id, "The job's id")->required();
  command
    ->add_option(is_message ? "TOPIC" : "NAME", given->signal.name,
                 is_message ? "The message's topic" : "The signal's name")
    ->required();
  command->add_option("VALUE", given->signal.json, "Its value as JSON (null)");
  command->add_flag("--by-key", given->is_by_key, "ID is a unique key");
  command->footer(is_message ? message_example : signal_example);
  command->callback([given, &chosen] {
    chosen = [given](const surroundings& with) {
      return run_signal(*given, with);
    };
  });
  return command;
}

} // namespace

inbox::expected<exit_code> send_and_print(const workspace& work,
                                          inbox::admin& admin,
                                          signal_arguments given,
                                          const surroundings& with) {
  using enum inbox::signal_result;
  const auto& queue = work.queues.front().queue;
  auto& signal = given.signal;
  const auto with_open_wait = [&](inbox::failure why) {
    warn_of_unknown_queues(work, admin, why);
    if (why.code() == inbox::errc::timed_out)
      why = inbox::failure{why.code(),
                           why.message() + explain_silence(work, admin, given)}
              .with_fate(why.fate());
    return why;
  };
  if (given.waits && is_for_typed_actor(queue, signal))
    inbox::detail::make_awaited(signal, signal.message_key);
  if (given.waits)
    return print_reply(
      inbox::ask(admin, queue, signal, given.timeout.value_or(inbox::max_delay))
        .transform_error(with_open_wait),
      with);
  const auto result = admin.signal(queue, signal);
  if (!result) {
    warn_of_unknown_queues(work, admin, result.error());
    return std::unexpected{
      with_key_hint(explain(result.error(), queue), given.id, given.is_by_key)};
  }
  auto receiver = *result == stored || *result == duplicate
                    ? read_receiver(work, admin, given)
                    : signal_receiver{};
  receiver.actor = read_receiving_actor(admin, queue, signal);
  print_signal_result(*result, receiver, with.options.json);
  return *result == too_late ? exit_code::failed : exit_code::success;
}

void add_signal(CLI::App& to, action& chosen) {
  add_sender(to, chosen, std::make_shared<signal_arguments>());
  const auto given = std::make_shared<signal_arguments>();
  given->signal.is_message = true;
  auto* command = add_sender(to, chosen, given);
  command
    ->add_option("--message-key", given->signal.message_key,
                 "A second message with this key is not stored")
    ->type_name("KEY");
  command
    ->add_option("--start", given->signal.start,
                 "Enqueue this payload if no unfinished job has the unique key")
    ->type_name("PAYLOAD")
    ->needs("--by-key");
  command->add_flag("--wait", given->waits, "Wait for the reply, and print it")
    ->needs("--by-key");
  add_duration(*command, "--timeout", given->timeout,
               "How long to wait at most (default: no limit)")
    ->needs("--wait");
}

} // namespace inboxctl
