#include "commands/actor_send.hpp"

#include "inbox/steps/detail/typed_actor.hpp"

#include "commands/actor_keys.hpp"
#include "commands/signal.hpp"
#include "json_text.hpp"
#include "octets.hpp"

namespace inboxctl {

namespace {

/// A handler of jobs would take a new actor for a job with the payload {}.
inbox::expected<void> check_is_for_actors(inbox::admin& admin,
                                          const inbox::subscription& queue) {
  const auto is_actors = [&queue](const inbox::job_preview& job) {
    return is_actor_key(queue, id_text(job.unique_key));
  };
  if (inbox::is_standard_table(queue.description)) {
    if (may_hold_actors(admin, queue))
      return {};
    const auto some = admin.search(queue, {.limit = 10});
    if (!some || some->jobs.empty()
        || std::ranges::any_of(some->jobs, is_actors))
      return {};
  }
  return inbox::refuse(inbox::errc::invalid_setting,
                       printable(queue.name)
                         + " holds jobs or workflows, and no durable actors; "
                           "see inboxctl enqueue and inboxctl message");
}

/// The fields stay the user's text, because parsing could round a number.
inbox::expected<inbox::job_signal>
to_actor_message(const inbox::subscription& queue,
                 const actor_message_arguments& given) {
  if (given.name.empty() || given.name.starts_with("inbox."))
    return inbox::refuse(inbox::errc::invalid_setting,
                         "NAME must be the message_name of one of the actor's "
                         "messages");
  if (!is_usable_json(given.fields))
    return inbox::refuse(
      inbox::errc::invalid_setting,
      "the message's fields are not valid JSON; write them "
      "as in '{\"cents\": 5}', and check the quotes and commas");
  auto message = inbox::detail::actor_message(queue, given.key,
                                              [] { return nlohmann::json{}; });
  if (message) {
    message->json = "{" + json_string(given.name) + ":" + given.fields + "}";
    message->message_key = given.request_key;
  }
  return message;
}

} // namespace

inbox::expected<exit_code> send_to_actor(const actor_message_arguments& given,
                                         const surroundings& with) {
  const auto work = open_workspace(with, {given.queue});
  if (!work)
    return std::unexpected{work.error()};
  const auto& queue = work->queues.front().queue;
  auto message = to_actor_message(queue, given);
  if (!message)
    return std::unexpected{std::move(message).error()};
  auto admin = open_admin(*work);
  if (!admin)
    return std::unexpected{std::move(admin).error()};
  if (auto fits = check_is_for_actors(*admin, queue); !fits)
    return std::unexpected{std::move(fits).error()};
  return send_and_print(*work, *admin,
                        {.queue = given.queue,
                         .id = message->key.value_or(""),
                         .is_by_key = true,
                         .signal = *message,
                         .waits = given.waits,
                         .timeout = given.timeout},
                        with);
}

} // namespace inboxctl
