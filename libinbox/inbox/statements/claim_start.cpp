#include "inbox/statements/claim_start.hpp"

#include <algorithm>

namespace inbox {

namespace {

constexpr std::size_t parts_of_one_mark = 3;

template <class Item, class ToText>
value array_literal(const std::vector<Item>& items, ToText to_text) {
  std::string text = "{";
  for (const auto& item : items)
    text.append(text.size() > 1 ? "," : "").append(to_text(item));
  return text + "}";
}

std::string quoted_element(const old_key& old) {
  std::string text = "\"";
  for (const char c : old.key)
    text.append(c == '"' || c == '\\' ? "\\" : "").push_back(c);
  return text + '"';
}

} // namespace

claim_start::claim_start(const std::vector<priority_mark>& marks,
                         const key_floor& keys)
  : values_{array_literal(marks,
                          [](const priority_mark& mark) {
                            return std::to_string(mark.priority);
                          }),
            array_literal(marks,
                          [](const priority_mark& mark) -> std::string {
                            const auto& due = mark.position.due;
                            return due ? to_rfc3339(*due) : "-infinity";
                          }),
            array_literal(marks,
                          [](const priority_mark& mark) {
                            return std::to_string(mark.position.id);
                          }),
            array_literal(keys.old_keys, quoted_element),
            array_literal(
              keys.old_keys,
              [](const old_key& old) { return std::to_string(old.head); }),
            keys.id,
            marks.front().position.due && marks.size() < max_marks ? 0 : 1},
    skips_jobs_{keys.id != lowest_id} {
  for (std::size_t at = 0; at < max_marks; ++at) {
    const auto& [priority, position] = marks[std::min(at, marks.size() - 1)];
    values_.insert(
      values_.end(),
      {priority, position.due ? value{*position.due} : value{}, position.id});
    skips_jobs_ = skips_jobs_ || position.due;
  }
}

placeholder claim_start::placeholder_for(part what, std::size_t mark) noexcept {
  return {.what = placeholder::meaning::mark,
          .column = static_cast<std::uint16_t>(static_cast<std::size_t>(what)
                                               + (parts_of_one_mark * mark))};
}

} // namespace inbox
