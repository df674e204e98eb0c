#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "inbox/actors/caf.hpp"

#if CAF_MAJOR_VERSION > 0
#include <caf/init_global_meta_objects.hpp>
#endif

namespace inbox::detail {

/// Appends a part of a URI. `kept` lists the reserved characters that stay.
template <class Text>
void append_uri_part(std::string& text, const Text& part,
                     std::string_view kept = {}) {
  constexpr std::string_view unreserved
    = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._~";
  constexpr std::string_view digits = "0123456789ABCDEF";
  for (const char next : part) {
    const auto byte = static_cast<unsigned char>(next);
    // CAF 0.17 does not decode the parts.
    const bool is_encoded = CAF_MAJOR_VERSION == 0 && next == '%';
    if (is_encoded || unreserved.find(next) != unreserved.npos
        || kept.find(next) != kept.npos)
      text += next;
    else
      text += {'%', digits[byte / 16], digits[byte % 16]};
  }
}

/// The text of a `caf::uri`. CAF's `to_string` encodes neither '%' nor bytes
/// outside ASCII, so its result may parse as another URI, or not at all.
template <class Uri>
std::string uri_text(const Uri& uri) {
  std::string text;
  if (uri.empty())
    return text;
  text.assign(uri.scheme().data(), uri.scheme().size()) += ':';
  if (!uri.authority().empty())
    text += "//" + to_string(uri.authority()) + (uri.path().empty() ? "" : "/");
  append_uri_part(text, uri.path(), "/:");
  char separator = '?';
  for (const auto& [name, setting] : uri.query()) {
    append_uri_part(text += separator, name);
    append_uri_part(text += '=', setting);
    separator = '&';
  }
  if (!uri.fragment().empty())
    append_uri_part(text += '#', uri.fragment());
  return text;
}

template <class Uri>
std::optional<Uri> parse_uri(const std::string& text) {
#if CAF_MAJOR_VERSION > 0
  // The parser needs them, and a program that only enqueues may not have them.
  [[maybe_unused]] static const bool has_core_types = [] {
    caf::core::init_global_meta_objects();
    return true;
  }();
#endif
  Uri parsed;
  if (!text.empty() && parse(text, parsed))
    return std::nullopt;
  return parsed;
}

} // namespace inbox::detail
