#include "commands/actor_guard.hpp"

#include <unistd.h>

#include <format>
#include <iostream>

#include <CLI/CLI.hpp>

#include "inbox/steps/detail/typed_actor.hpp"
#include "inbox/values/detail/shell_quote.hpp"

#include "commands/actor_keys.hpp"
#include "commands/job_status.hpp"
#include "octets.hpp"

namespace inboxctl {

using inbox::expected;

namespace {

/// The command that sends the mail to the actor that it names.
std::string actor_send_command(inbox::admin& admin,
                               const inbox::subscription& queue,
                               const inbox::job_signal& mail) {
  using inbox::detail::shell_word;
  auto key = bare_key(queue, mail.key.value_or(""));
  if (!mail.key)
    for (const auto& [id, actor] : read_actors(admin, queue, {&mail.job, 1}))
      if (find_typed_actor(admin, queue, actor.key)
          == actor.id) // not moved here
        key = actor.key;
  return std::format("inboxctl actor send -- {} {} {} {}",
                     shell_word(queue.name),
                     key.empty() ? "KEY" : shell_word(key),
                     shell_word(mail.name), shell_word(mail.json));
}

} // namespace

void add_with_actors(CLI::App& command, actor_flags& flags) {
  command.add_flag("--with-actors", flags.with_actors,
                   "Include durable actors, with their states");
}

void add_yes(CLI::App& command, actor_flags& flags) {
  command.add_flag("--yes", flags.assumes_yes,
                   "Do not ask before a durable actor is removed or moved");
}

std::string actors_text(std::uint64_t count) {
  return std::format("{} durable actor{}", count, count == 1 ? "" : "s");
}

std::string named_actors_text(inbox::admin& admin,
                              const inbox::subscription& queue,
                              std::span<const inbox::value> ids) {
  constexpr std::size_t most_named = 5;
  std::string keys;
  for (const auto& [id, actor] :
       read_actors(admin, queue, ids.first(std::min(ids.size(), most_named))))
    keys += std::format("{}\"{}\"", keys.empty() ? "" : ", ",
                        printable(actor.key));
  return actors_text(ids.size())
         + (keys.empty()
              ? ""
              : " (" + keys + (ids.size() > most_named ? ", ...)" : ")"));
}

void report_kept_actors(std::uint64_t count, const reporter& output) {
  if (count > 0)
    output.say(std::format("kept {}; --with-actors includes {}",
                           actors_text(count), count == 1 ? "it" : "them"));
}

expected<std::vector<inbox::value>> find_removable(const job_finder& finder,
                                                   const job_filter& filter,
                                                   const actor_flags& flags) {
  auto ids = finder.ids(filter);
  if (!ids || filter.state == "waiting" || filter.state == "unfinished")
    return ids;
  auto admin = admin_of(finder.work);
  auto matches = inbox::detail::separate_actors(admin, finder.queue, *ids);
  if (!matches)
    return std::unexpected{matches.error()};
  auto statuses = filter.state == "delayed"
                    ? read_statuses(finder.work, finder.queue, matches->actors)
                    : inbox::workflow_statuses{};
  const auto idle = std::erase_if(*ids, [&statuses](const inbox::value& id) {
    const auto status = statuses.find(id_text(id));
    return status != statuses.end() && status->second.wait;
  });
  if (flags.with_actors || filter.is_unique_key)
    return ids;
  report_kept_actors(matches->actors.size() - idle, finder.output);
  return std::move(matches->jobs);
}

expected<void> check_mail_is_read(const workspace& work, inbox::admin& admin,
                                  const inbox::job_signal& mail) {
  const auto& queue = work.queues.front().queue;
  const auto key = mail.key.value_or("");
  if (has_actor_topic(mail)) {
    if (!mail.start || !is_actor_key(queue, key)
        || admin.actor_state(queue, key))
      return {};
    return inbox::detail::checked_actor_key(queue, bare_key(queue, key))
      .transform([](const auto&) {});
  }
  if (holds_actors(admin, queue))
    return inbox::refuse(inbox::errc::invalid_setting,
                         "a durable actor would never read this, so it was not "
                         "stored; send it with: "
                           + actor_send_command(admin, queue, mail));
  if (may_hold_actors(admin, queue))
    work.log({.level = inbox::log_level::warning,
              .text = "this queue may be for durable actors, which never read "
                      "this; see inboxctl actor send",
              .fields = {{"queue", queue.name}}});
  return {};
}

expected<void> check_job_is_read(inbox::admin& admin,
                                 const inbox::subscription& queue,
                                 const std::optional<std::string>& unique_key) {
  if (is_actor_key(queue, unique_key.value_or(""))
      || !holds_actors(admin, queue))
    return {};
  return inbox::refuse(inbox::errc::invalid_setting,
                       printable(queue.name)
                         + " holds durable actors, which read no jobs; send a "
                           "message with inboxctl actor send");
}

void warn_of_keys_as_ids(const workspace& work, inbox::admin& admin,
                         std::span<const inbox::value> ids) {
  const auto& queue = work.queues.front().queue;
  for (const auto& [id, actor] : read_actors(admin, queue, ids))
    if (actor.key != id && find_typed_actor(admin, queue, id))
      work.log({.level = inbox::log_level::warning,
                .text = "this number is taken as a job's id, although another "
                        "actor has it as its key; for a key, use --unique",
                .fields = {{"id", id}, {"actor", actor.key}}});
}

bool would_ask(const actor_flags& flags) {
  return !flags.assumes_yes && isatty(STDIN_FILENO) == 1
         && isatty(STDERR_FILENO) == 1;
}

expected<void> confirm(const std::string& question, const actor_flags& flags,
                       const reporter& output) {
  if (!would_ask(flags))
    return {};
  output.draw(question + " [y/N] ");
  if (std::string answer;
      std::getline(std::cin, answer) && (answer == "y" || answer == "yes"))
    return {};
  return inbox::refuse(inbox::errc::interrupted, "nothing was changed");
}

} // namespace inboxctl
