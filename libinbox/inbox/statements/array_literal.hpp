#pragma once

#include <string>
#include <string_view>

#include "inbox/values/value.hpp"

namespace inbox {

/// An array as Postgres reads it, with `to_text(item)` as its elements.
template <class Items, class ToText>
value array_literal(const Items& items, ToText to_text) {
  std::string text = "{";
  for (const auto& item : items)
    text.append(text.size() > 1 ? "," : "").append(to_text(item));
  return text + "}";
}

/// Any text as an element of such an array.
inline std::string quoted_element(std::string_view element) {
  std::string text;
  text.reserve(element.size() + 2);
  text += '"';
  for (const char c : element) {
    if (c == '"' || c == '\\')
      text += '\\';
    text += c;
  }
  text += '"';
  return text;
}

} // namespace inbox
