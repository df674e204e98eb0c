#include "json_text.hpp"

#include <cmath>
#include <format>

#include "inbox/values/detail/json_depth.hpp"
#include "inbox/values/utf8.hpp"

#include "octets.hpp"

namespace inboxctl {

using inbox::value_kind;
using inbox::value_view;

namespace {

bool is_octets(const value_view& v) {
  return v.kind() == value_kind::bytes
         || (v.kind() == value_kind::text && !inbox::is_utf8(*v.as_octets()));
}

std::string real_json(double number) {
  auto text = std::format("{}", number);
  return std::isfinite(number) ? text : json_string(text);
}

/// A decimal or a JSON column: already JSON, apart from NaN and its like.
std::string verbatim_json(std::string_view text) {
  return is_usable_json(text) ? std::string{text} : json_string(text);
}

std::string value_json(const value_view& v) {
  switch (v.kind()) {
    case value_kind::null: return "null";
    case value_kind::boolean: return *v.as_boolean() ? "true" : "false";
    case value_kind::integer: return std::to_string(*v.as_integer());
    case value_kind::real: return real_json(*v.as_real());
    case value_kind::time: return json_string(inbox::to_rfc3339(*v.as_time()));
    case value_kind::decimal:
    case value_kind::json: return verbatim_json(*v.as_octets());
    case value_kind::text:
    case value_kind::bytes: break;
  }
  return json_string(is_octets(v) ? base64(*v.as_octets()) : *v.as_octets());
}

} // namespace

bool is_usable_json(std::string_view text) {
  return !inbox::detail::is_json_too_deep(text) && json::accept(text);
}

std::string json_string(std::string_view text) {
  return json(text).dump(-1, ' ', false, json::error_handler_t::replace);
}

std::string row_json(const inbox::row& columns, std::string_view as_text) {
  std::string text = "{";
  for (std::size_t at = 0; at < columns.size(); ++at) {
    auto seen = columns.at(at);
    auto name = columns.name(at);
    if (const auto octets = seen.as_octets(); octets && name == as_text)
      seen = value_view::text(*octets);
    if (is_octets(seen))
      name += "_base64";
    if (at > 0)
      text += ",";
    text += json_string(name) + ":" + value_json(seen);
  }
  return text + "}";
}

json id_json(const value_view& id) {
  if (const auto number = id.as_integer())
    return *number;
  return id_text(id);
}

json cell_json(const value_view& v) {
  return v.is_null() ? json(nullptr) : id_json(v);
}

std::string escape_line_ends(std::string text) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 3> ends{
    {{"\xc2\x85", "\\u0085"},
     {"\xe2\x80\xa8", "\\u2028"},
     {"\xe2\x80\xa9", "\\u2029"}}};
  for (const auto& [raw, escape] : ends) {
    std::string escaped;
    std::size_t from = 0;
    for (auto at = text.find(raw); at != text.npos; at = text.find(raw, from)) {
      escaped.append(text, from, at - from).append(escape);
      from = at + raw.size();
    }
    if (from > 0)
      text = escaped.append(text, from);
  }
  return text;
}

std::string document(const json& whole) {
  return escape_line_ends(
           whole.dump(-1, ' ', false, json::error_handler_t::replace))
         + "\n";
}

} // namespace inboxctl
