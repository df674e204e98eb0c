#pragma once

// Lists in a text, with a separator between their items.

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace inbox {

/// Removes the text up to the first `separator` from `rest`, and returns it.
/// Takes all of the text if it has no separator.
inline std::string_view take_until(std::string_view& rest, char separator) {
  const auto end = rest.find(separator);
  const auto taken = rest.substr(0, end);
  rest.remove_prefix(end == rest.npos ? rest.size() : end + 1);
  return taken;
}

/// Keeps empty items, so the result has at least one. They point into `text`.
[[nodiscard]] inline std::vector<std::string_view>
split_at(std::string_view text, char separator) {
  std::vector<std::string_view> items;
  while (text.find(separator) != text.npos)
    items.push_back(take_until(text, separator));
  items.push_back(text);
  return items;
}

/// Joins `to_text(item)` of all items: "mails, videos".
template <class Items, class ToText = std::identity>
[[nodiscard]] std::string comma_list(const Items& items, ToText to_text = {}) {
  std::string text;
  for (const auto& item : items)
    text.append(text.empty() ? "" : ", ").append(to_text(item));
  return text;
}

} // namespace inbox
