#include "inbox/statements/claim_start.hpp"

#include <algorithm>

#include "inbox/statements/array_literal.hpp"

namespace inbox {

namespace {

constexpr std::size_t parts_of_one_mark = 3;

} // namespace

claim_start::claim_start(const std::vector<priority_mark>& marks,
                         const key_floor& keys)
  : values_{
    array_literal(
      marks,
      [](const priority_mark& mark) { return std::to_string(mark.priority); }),
    array_literal(marks,
                  [](const priority_mark& mark) -> std::string {
                    const auto& due = mark.position.due;
                    return due ? to_rfc3339(*due) : "-infinity";
                  }),
    array_literal(marks,
                  [](const priority_mark& mark) {
                    return std::to_string(mark.position.id);
                  }),
    array_literal(keys.old_keys,
                  [](const old_key& old) { return quoted_element(old.key); }),
    array_literal(keys.old_keys,
                  [](const old_key& old) { return std::to_string(old.head); }),
    keys.id,
    marks.front().position.due && marks.size() < max_marks ? 0 : 1} {
  for (std::size_t at = 0; at < max_marks; ++at) {
    const auto& [priority, position] = marks[std::min(at, marks.size() - 1)];
    values_.insert(
      values_.end(),
      {priority, position.due ? value{*position.due} : value{}, position.id});
  }
}

placeholder claim_start::placeholder_for(part what, std::size_t mark) noexcept {
  return {.what = placeholder::meaning::mark,
          .column = static_cast<std::uint16_t>(static_cast<std::size_t>(what)
                                               + (parts_of_one_mark * mark))};
}

} // namespace inbox
