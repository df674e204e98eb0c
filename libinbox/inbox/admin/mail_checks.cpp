#include "inbox/admin/mail_checks.hpp"

#include "inbox/store/mail_view.hpp"
#include "inbox/store/privileges.hpp"
#include "inbox/values/detail/shell_quote.hpp"

namespace inbox {

namespace {

std::string messages_are(std::uint64_t count) {
  return std::to_string(count) + (count == 1 ? " message is" : " messages are");
}

} // namespace

void check_mail(const store::executor& tables, findings& into) {
  const auto counts = store::count_mail(tables);
  if (!counts)
    return;
  const auto warn = [&into](const char* check, std::string text,
                            std::string fix) {
    into.push_back({.check = check,
                    .how = finding::level::advice,
                    .text = std::move(text),
                    .fix = std::move(fix)});
  };
  const auto queue = " -- " + detail::shell_word(tables.of.queue->name);
  if (counts->for_dead_jobs > 0)
    warn(
      "mail",
      messages_are(counts->for_dead_jobs)
        + " unread in the mailboxes of dead letters",
      "inboxctl list --state dead" + queue + " # then show and redrive them");
  if (counts->set_aside > 0)
    warn("mail", messages_are(counts->set_aside) + " set aside",
         "inboxctl mail" + queue + " # then --resend or --discard each");
  if (store::has_any_message(tables)
      && !store::can_read(tables, "inbox_replies"))
    warn(
      "replies",
      "requests to actors need the table inbox_replies, which is missing or "
      "forbidden",
      "run inboxctl migrate, and grant SELECT, INSERT, UPDATE, DELETE on it");
}

} // namespace inbox
