#include "octets.hpp"

#include <cstdint>

#include "inbox/values/escape.hpp"

namespace inboxctl {

namespace {

std::uint8_t octet_at(std::string_view text, std::size_t at) {
  return at < text.size() ? static_cast<std::uint8_t>(text[at]) : 0;
}

} // namespace

std::string base64(std::string_view octets) {
  constexpr char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
                            "abcdefghijklmnopqrstuvwxyz0123456789+/";
  std::string text;
  text.reserve((octets.size() + 2) / 3 * 4);
  for (std::size_t at = 0; at < octets.size(); at += 3) {
    const std::uint32_t three = octet_at(octets, at) << 16
                                | octet_at(octets, at + 1) << 8
                                | octet_at(octets, at + 2);
    const auto left = octets.size() - at;
    text += digits[three >> 18];
    text += digits[three >> 12 & 63];
    text += left > 1 ? digits[three >> 6 & 63] : '=';
    text += left > 2 ? digits[three & 63] : '=';
  }
  return text;
}

std::string printable(std::string_view text) {
  return inbox::escape_controls(text);
}

} // namespace inboxctl
