#include "inbox/values/hex.hpp"

#include <charconv>
#include <cstdint>

namespace inbox {

std::string to_hex(std::string_view octets) {
  constexpr auto digits = "0123456789abcdef";
  std::string text;
  text.reserve(2 * octets.size());
  for (const unsigned char c : octets)
    (text += digits[c >> 4]) += digits[c & 15];
  return text;
}

std::optional<std::string> from_hex(std::string_view digits) {
  if (digits.size() % 2 != 0)
    return std::nullopt;
  std::string octets;
  octets.reserve(digits.size() / 2);
  for (; !digits.empty(); digits.remove_prefix(2)) {
    std::uint8_t octet = 0;
    const auto* const end = digits.data() + 2;
    if (std::from_chars(digits.data(), end, octet, 16).ptr != end)
      return std::nullopt;
    octets += static_cast<char>(octet);
  }
  return octets;
}

std::string percent_encode(std::string_view text, std::string_view also) {
  constexpr auto digits = "0123456789ABCDEF";
  std::string encoded;
  for (const unsigned char c : text)
    if (c > ' ' && c < 127 && c != '%'
        && also.find(static_cast<char>(c)) == also.npos)
      encoded += static_cast<char>(c);
    else
      encoded += {'%', digits[c >> 4], digits[c & 15]};
  return encoded;
}

std::optional<std::string> percent_decode(std::string_view text) {
  std::string decoded;
  for (std::size_t at = 0; (at = text.find('%')) != text.npos;) {
    const auto byte = from_hex(text.substr(at + 1, 2));
    if (!byte || byte->empty())
      return std::nullopt;
    decoded.append(text.substr(0, at)).append(*byte);
    text.remove_prefix(at + 3);
  }
  return decoded.append(text);
}

std::optional<std::string> decode_url_part(std::string_view text) {
  auto decoded = percent_decode(text);
  return decoded && decoded->find('\0') == text.npos ? decoded : std::nullopt;
}

} // namespace inbox
