#include "commands/dead_letters.hpp"

#include <CLI/CLI.hpp>
#include <fmt/format.h>

namespace inboxctl {

using inbox::subscription;

namespace {

/// One group of a table, or all of it.
struct row_place {
  inbox::table_name table;
  std::optional<std::string> group;

  bool overlaps(const row_place& other) const {
    return table == other.table
           && (!group || !other.group || group == other.group);
  }
};

row_place place_of_rows(const subscription& of) {
  if (!of.description.has(inbox::column_role::group))
    return {of.description.name(), std::nullopt};
  return {of.description.name(), of.group()};
}

row_place place_of_dead(const subscription& of) {
  return {of.dead_letter_table().value_or(of.description.name()),
          of.dead_letter_group()};
}

} // namespace

std::optional<std::string> others_among_dead(const inbox::configuration& config,
                                             const subscription& queue) {
  if (!queue.settings.dead_letter)
    return std::nullopt;
  const auto dead = place_of_dead(queue);
  for (const auto& described : config.queues) {
    const auto& other = described.queue;
    if (place_of_rows(other).overlaps(place_of_rows(queue)))
      continue; // the queue itself, perhaps by another name
    if (dead.overlaps(place_of_rows(other)))
      return "the rows of " + other.name;
    if (other.settings.dead_letter && dead.overlaps(place_of_dead(other)))
      return "the dead letters of " + other.name;
  }
  return std::nullopt;
}

inbox::expected<void> check_dead_are_own(const inbox::configuration& config,
                                         const subscription& queue) {
  const auto others = others_among_dead(config, queue);
  if (!others)
    return {};
  return inbox::refuse(
    inbox::errc::declaration,
    fmt::format("the dead letters of {} lie among {}, and nothing tells them "
                "apart; add --with-others if all of them are meant",
                queue.name, *others));
}

void add_with_others(CLI::App& to, bool& with_others) {
  to.add_flag("--with-others", with_others,
              "Also rows of other queues that lie among the dead letters");
}

} // namespace inboxctl
