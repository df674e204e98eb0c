#include "commands/actor_list.hpp"

#include <iostream>

#include "inbox/values/utf8.hpp"

#include "commands/actor_text.hpp"
#include "text_table.hpp"
#include "workspace.hpp"

namespace inboxctl {

namespace {

std::string actor_list_text(const std::vector<inbox::actor_summary>& actors,
                            std::uint32_t limit) {
  if (actors.empty())
    return "no actors\n";
  std::vector<std::vector<std::string>> lines{
    {"actor", "status", "unread", "due", "state"}};
  for (const auto& actor : actors)
    lines.push_back({actor.key, std::string{to_string(actor.status)},
                     std::to_string(actor.unread),
                     actor.due ? cell(inbox::value{*actor.due}) : "-",
                     inbox::to_printable(actor.state, 60)});
  return aligned(lines)
         + (actors.size() == limit
              ? "There may be more: pass the last key to --after.\n"
              : "");
}

json actor_list_json(const actor_list_arguments& given,
                     const std::vector<inbox::actor_summary>& actors) {
  auto all = json::array();
  for (const auto& actor : actors) {
    all.push_back(actor_json(actor));
    all.back()["id"] = id_json(actor.id);
    all.back()["state_preview"] = actor.state;
  }
  return {{"queue", given.queue},
          {"actors", std::move(all)},
          {"has_more", actors.size() == given.filter.limit}};
}

} // namespace

inbox::expected<exit_code> list_actors(const actor_list_arguments& given,
                                       const surroundings& with) {
  const auto work = open_workspace(with, {given.queue});
  auto admin = work.and_then(open_admin);
  if (!admin)
    return std::unexpected{admin.error()};
  const auto& queue = work->queues.front().queue;
  const auto actors = admin->list_actors(queue, given.filter);
  if (!actors)
    return std::unexpected{explain(actors.error(), queue)};
  std::cout << (with.options.json
                  ? document(actor_list_json(given, *actors))
                  : actor_list_text(*actors, given.filter.limit));
  return exit_code::success;
}

} // namespace inboxctl
