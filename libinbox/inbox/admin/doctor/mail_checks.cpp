#include "inbox/admin/doctor/mail_checks.hpp"

#include <map>

#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/durable/actor_view.hpp"
#include "inbox/store/durable/actors.hpp"
#include "inbox/store/durable/mail_view.hpp"
#include "inbox/values/detail/shell_quote.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

std::string messages_are(std::uint64_t count) {
  return std::to_string(count) + (count == 1 ? " message is" : " messages are");
}

/// One finding for each of the first reasons, with an actor that has it.
void check_code_waits(const store::executor& tables, findings& into) {
  constexpr std::size_t most_reasons = 5;
  std::map<std::string, std::vector<std::string>> keys_by_reason;
  for (const auto& actor : store::read_code_waits(tables, host_now() - 1min)
                             .value_or(std::vector<row>{})) {
    auto reason = store::text_at(actor, 3);
    reason = reason.substr(0, reason.rfind("; tried by"));
    reason.erase(0, reason.find(": ") + 2);
    if (keys_by_reason.size() < most_reasons || keys_by_reason.contains(reason))
      keys_by_reason[reason].emplace_back(
        store::bare_key(*tables.of.queue, store::text_at(actor, 2)));
  }
  for (const auto& [reason, keys] : keys_by_reason) {
    const bool is_one = keys.size() == 1;
    auto text = is_one ? "the actor \""
                       : std::to_string(keys.size()) + " actors, such as \"";
    text.append(to_printable(keys.front(), 255))
      .append(is_one ? "\" waits" : "\", wait")
      .append(" for a process with other code: ")
      .append(reason);
    into.push_back(
      {.check = "actors",
       .how = finding::level::advice,
       .text = std::move(text),
       .fix = reason.starts_with("its timers")
                ? "restore or delete their record; see \"Repair damaged "
                  "timers\" in the manual"
              : reason.starts_with("its ")
                ? "deploy code that can read the state; the actor keeps its "
                  "state and mail until then"
                : "deploy code that knows the message; otherwise it is set "
                  "aside, after 5 minutes by default, or now by inboxctl actor "
                  "set-aside"});
  }
}

} // namespace

void check_mail(const store::executor& tables, findings& into) {
  const auto counts = store::count_mail(tables);
  if (!counts)
    return;
  const auto warn = [&into](std::string text, std::string fix) {
    into.push_back({.check = "mail",
                    .how = finding::level::advice,
                    .text = std::move(text),
                    .fix = std::move(fix)});
  };
  const auto queue = " -- " + detail::shell_word(tables.of.queue->name);
  if (counts->for_dead_jobs > 0)
    warn(
      messages_are(counts->for_dead_jobs)
        + " unread in the mailboxes of dead letters",
      "inboxctl list --state dead" + queue + " # then show and redrive them");
  check_code_waits(tables, into);
  if (counts->set_aside > 0)
    warn(messages_are(counts->set_aside) + " set aside",
         store::has_any_actor(tables)
           ? "inboxctl actor mail" + queue
               + " # then actor resend or actor discard"
           : "inboxctl mail" + queue
               + " # then --resend, --resend-all or --discard");
}

} // namespace inbox
