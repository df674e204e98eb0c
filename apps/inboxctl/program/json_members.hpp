#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "inbox/values/text/plain_text.hpp"

namespace inboxctl {

/// The text of each member's value, by the member's name as it is written.
using json_members = std::map<std::string_view, std::string_view>;

/// Splits a JSON object without parsing its values, so that a flaw in one, such
/// as NaN or half a surrogate pair, leaves the others readable.
/// @returns nothing unless its quotes and brackets are those of one object.
inline std::optional<json_members> split_json_object(std::string_view text) {
  text = inbox::without_outer_space(text);
  if (!text.starts_with('{'))
    return std::nullopt;
  json_members members;
  std::size_t depth = 0;
  std::size_t start = 1;
  std::size_t colon = 0;
  bool is_quoted = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (is_quoted || c == '"') {
      is_quoted = is_quoted != (c == '"');
      at += c == '\\' ? 1 : 0;
      continue;
    }
    if (depth == 1 && c == ':' && colon < start)
      colon = at;
    if (depth == 1 && (c == ',' || c == '}') && colon > start) {
      const auto name = inbox::without_outer_space(
        text.substr(start, colon - start));
      if (name.size() < 2 || name.front() != '"' || name.back() != '"')
        return std::nullopt;
      members[name.substr(1, name.size() - 2)] = inbox::without_outer_space(
        text.substr(colon + 1, at - colon - 1));
      start = at + 1;
    }
    depth += c == '{' || c == '[' ? 1 : 0;
    if ((c == '}' || c == ']') && --depth == 0)
      return c == '}' && at + 1 == text.size() ? std::optional{members}
                                               : std::nullopt;
  }
  return std::nullopt;
}

/// Valid JSON without the blanks between its tokens.
inline std::string compact_json(std::string_view text) {
  std::string compact;
  bool is_quoted = false;
  bool is_escaped = false;
  for (const char c : text) {
    if (is_quoted || (c != ' ' && c != '\t' && c != '\r'))
      compact += c;
    is_quoted = is_quoted != (c == '"' && !is_escaped);
    is_escaped = c == '\\' && !is_escaped;
  }
  return compact;
}

} // namespace inboxctl
