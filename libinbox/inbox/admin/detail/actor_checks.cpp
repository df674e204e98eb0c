#include "inbox/admin/detail/actor_checks.hpp"

#include <algorithm>

#include "inbox/store/durable/actors.hpp"
#include "inbox/values/detail/shell_quote.hpp"
#include "inbox/values/in_words.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::detail {

namespace {

std::string the_actor(const std::string& key) {
  return key.empty() ? "an erased actor"
                     : "the actor \"" + to_printable(key, 255) + "\"";
}

std::string actor_command(const std::string& command, const std::string& queue,
                          const std::string& key) {
  return "inboxctl actor " + command + " -- " + shell_word(queue) + " "
         + shell_word(key);
}

finding hang_finding(const std::string& queue, const hanging_message& message) {
  const auto what = "the message \"" + to_printable(message.name, 200)
                    + "\" of " + the_actor(message.key);
  const auto where = to_printable(message.process, 300);
  if (message.is_abandoned)
    return {.check = "hanging",
            .how = finding::level::advice,
            .text = "a worker on " + where + " is still blocked by " + what
                    + ", which can no longer commit",
            .fix = "restart that process"};
  return {.check = "hanging",
          .how = finding::level::advice,
          .text = what + " has been running for "
                  + in_words(message.running_for) + " on " + where,
          .fix = actor_command("set-aside --hanging", queue, message.key)};
}

finding crash_finding(const std::string& queue, const actor_summary& actor) {
  const auto suspect = actor.last_error.substr(store::crash_prefix.size());
  const auto number = std::strtoll(suspect.c_str(), nullptr, 10);
  return {
    .check = "crashing",
    .how = finding::level::advice,
    .text = the_actor(actor.key) + ": " + to_printable(actor.last_error, 300),
    .fix = actor_command("set-aside", queue, actor.key) + " "
           + std::to_string(number)};
}

} // namespace

findings check_actors(const std::string& queue, const actor_report& report) {
  findings all;
  for (const auto& message : report.hanging)
    all.push_back(hang_finding(queue, message));
  constexpr std::size_t most_crashes = 20;
  for (const auto& actor : std::span{report.crashing}.first(
         std::min(report.crashing.size(), most_crashes)))
    all.push_back(crash_finding(queue, actor));
  for (const auto& actor : report.retrying)
    all.push_back(
      {.check = "retrying",
       .how = finding::level::advice,
       .text = the_actor(actor.key) + " tries again"
               + (actor.due ? " at " + to_rfc3339(*actor.due) : "")
               + " after an error: " + to_printable(actor.last_error, 300),
       .fix = actor_command("show", queue, actor.key)});
  const auto age = std::chrono::floor<std::chrono::seconds>(
    std::chrono::duration<double>{report.oldest_unread_seconds});
  const auto oldest = std::ranges::max_element(
    report.busiest, {}, &busy_actor::oldest_unread_seconds);
  if (age >= long_unread && oldest != report.busiest.end())
    all.push_back({.check = "unread",
                   .how = finding::level::advice,
                   .text = "mail of " + the_actor(oldest->key)
                           + " has been unread for " + in_words(age)
                           + "; unread messages of the queue: "
                           + std::to_string(report.unread),
                   .fix = actor_command("show", queue, oldest->key)});
  return all;
}

} // namespace inbox::detail
