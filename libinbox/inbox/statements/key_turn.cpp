#include "inbox/statements/key_turn.hpp"

#include <limits>

#include "inbox/statements/array_literal.hpp"

namespace inbox {

std::vector<value> values_of_turn(const key_turn& turn) {
  return {turn.key, std::int64_t{turn.jobs}};
}

std::string turn_key_text(const value& key) {
  return (key.view().kind() == value_kind::bytes ? "\\x" : "") + id_text(key);
}

std::vector<value> arrays_of_turns(std::span<const key_turn> turns) {
  using limits = std::numeric_limits<std::int64_t>;
  const auto array = [turns](std::string (*to_text)(const key_turn&)) {
    return array_literal(turns, to_text);
  };
  return {array([](const key_turn& turn) {
            return turn.key.is_null() ? std::string{"NULL"}
                                      : quoted_element(turn_key_text(turn.key));
          }),
          array([](const key_turn& turn) { return std::to_string(turn.jobs); }),
          array([](const key_turn& turn) {
            return std::to_string(turn.from ? turn.from->priority
                                            : limits::min());
          }),
          array([](const key_turn& turn) {
            return to_rfc3339(turn.from ? turn.from->due : time_point{});
          }),
          array([](const key_turn& turn) {
            return std::to_string(turn.from ? turn.from->id : 0);
          })};
}

bool plans_claims(const subscription& queue) noexcept {
  const auto& jobs = queue.description;
  const auto& settings = queue.settings;
  return (settings.fair_by_key || settings.most_at_once
          || settings.most_a_minute)
         && jobs.kind() == form::lease && !jobs.is_fifo() && !jobs.only_row()
         && !jobs.has_custom(event::claim);
}

bool takes_turns(const subscription& queue) noexcept {
  return plans_claims(queue)
         && queue.description.has(column_role::partition_key);
}

expected<bool> has_turn_index(connection& link, const turn_statements& turns) {
  return link.execute(turns.index.find, {})
    .transform([](const execution& found) { return found.rows->size() > 0; });
}

} // namespace inbox
