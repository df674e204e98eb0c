#pragma once

// Numbers as text. The C library, `std::to_string` and streams follow the
// program's locale, which may have a decimal comma.

#include <array>
#include <charconv>
#include <cmath>
#include <optional>
#include <string>
#include <string_view>

namespace inbox {

/// The fewest digits that read back as the same number.
[[nodiscard]] inline std::string real_text(double number,
                                           std::chars_format format) {
  std::array<char, 330> text{}; // holds any double without an exponent
  return {text.data(),
          std::to_chars(text.begin(), text.end(), number, format).ptr};
}

/// Has an exponent only if the number is very small or very large, so that an
/// integer column accepts a whole number.
[[nodiscard]] inline std::string real_text(double number) {
  const auto size = std::abs(number);
  const bool is_plain = size == 0 || (size >= 1e-4 && size < 1e17);
  return real_text(number, is_plain ? std::chars_format::fixed
                                    : std::chars_format::scientific);
}

/// Nothing unless the whole text is a number of that type.
template <class Number>
[[nodiscard]] std::optional<Number> parse_number(std::string_view text) {
  Number number{};
  const auto [stop, error] = std::from_chars(text.data(),
                                             text.data() + text.size(), number);
  if (error != std::errc{} || stop != text.data() + text.size())
    return std::nullopt;
  return number;
}

/// Ignores what follows the number. Nothing if the text does not begin with a
/// number that fits the type.
template <class Number>
[[nodiscard]] std::optional<Number> leading_number(std::string_view text) {
  Number number{};
  if (std::from_chars(text.data(), text.data() + text.size(), number).ec
      != std::errc{})
    return std::nullopt;
  return number;
}

} // namespace inbox
