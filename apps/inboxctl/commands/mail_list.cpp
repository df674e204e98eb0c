#include "mail_list.hpp"

#include <algorithm>

#include "inbox/values/utf8.hpp"

#include "text_table.hpp"

namespace inboxctl {

namespace {

std::string mail_cell(const std::string& text, std::size_t longest = 60) {
  return text.empty() ? "-" : inbox::to_printable(text, longest);
}

bool is_actor_mail(const inbox::mail_page& page) {
  return std::ranges::any_of(page.messages, [](const auto& message) {
    return !message.actor_key.empty();
  });
}

/// All messages of actors have the same topic.
void show_actors_for_topics(const inbox::mail_page& page,
                            std::vector<std::vector<std::string>>& lines) {
  constexpr std::size_t column = 3;
  lines.front()[column] = "ACTOR";
  for (std::size_t at = 0; at < page.messages.size(); ++at)
    lines[at + 1][column] = mail_cell(page.messages[at].actor_key, 255);
}

json mail_item_json(const inbox::mail_item& message) {
  json one{{"job", message.job}, {"state", to_string(message.state)}};
  if (message.state == inbox::mail_state::received)
    one["step"] = message.step;
  else
    one["number"] = message.number;
  one["topic"] = message.topic.empty() ? json() : json(message.topic);
  one["value"] = message.json;
  if (message.message_key)
    one["message_key"] = *message.message_key;
  if (message.state == inbox::mail_state::set_aside)
    one["reason"] = message.reason;
  if (!message.actor_key.empty())
    one["actor"] = message.actor_key;
  if (message.at)
    one["at"] = cell_json(inbox::value{*message.at});
  return one;
}

} // namespace

std::string mail_command(const inbox::mail_page& page) {
  return is_actor_mail(page) ? "inboxctl actor mail" : "inboxctl mail";
}

std::string mail_text(const inbox::mail_page& page) {
  if (page.messages.empty())
    return "no messages\n";
  std::vector<std::vector<std::string>> lines{
    {"JOB", "STATE", "MESSAGE", "TOPIC", "VALUE", "REASON"}};
  for (const auto& message : page.messages)
    lines.push_back({message.job, std::string{to_string(message.state)},
                     message.state == inbox::mail_state::received
                       ? message.step
                       : std::to_string(message.number),
                     mail_cell(message.topic), mail_cell(message.json),
                     mail_cell(message.reason, 160)});
  if (is_actor_mail(page))
    show_actors_for_topics(page, lines);
  return aligned(lines)
         + (page.has_more ? "and more; " + mail_command(page)
                              + " lists them with --limit or --after\n"
                          : "");
}

json mail_json(const inbox::mail_page& page) {
  auto all = json::array();
  for (const auto& message : page.messages)
    all.push_back(mail_item_json(message));
  return {{"messages", std::move(all)}, {"has_more", page.has_more}};
}

} // namespace inboxctl
