#include "inbox/store/dead_letters.hpp"

namespace inbox {

namespace {

/// One group of a table, or all of it.
struct row_place {
  table_name table;
  std::optional<std::string> group;

  bool overlaps(const row_place& other) const {
    return table == other.table
           && (!group || !other.group || group == other.group);
  }
};

row_place place_of_rows(const subscription& of) {
  if (!of.description.has(column_role::group))
    return {of.description.name(), std::nullopt};
  return {of.description.name(), of.group()};
}

row_place place_of_dead(const subscription& of) {
  return {of.dead_letter_table().value_or(of.description.name()),
          of.dead_letter_group()};
}

} // namespace

std::optional<std::string>
others_among_dead(const subscription& queue,
                  std::span<const subscription> all) {
  if (!queue.settings.dead_letter)
    return std::nullopt;
  const auto dead = place_of_dead(queue);
  for (const auto& other : all) {
    if (place_of_rows(other).overlaps(place_of_rows(queue)))
      continue; // the queue itself, perhaps by another name
    if (dead.overlaps(place_of_rows(other)))
      return "the rows of " + other.name;
    if (other.settings.dead_letter && dead.overlaps(place_of_dead(other)))
      return "the dead letters of " + other.name;
  }
  return std::nullopt;
}

expected<void> check_dead_are_own(const subscription& queue,
                                  std::span<const subscription> all,
                                  std::string_view way_out) {
  const auto others = others_among_dead(queue, all);
  if (!others)
    return {};
  return refuse(errc::declaration,
                "the dead letters of " + queue.name + " are mixed with "
                  + *others + ", and cannot be told apart; "
                  + std::string{way_out} + " if all of them are meant");
}

} // namespace inbox
