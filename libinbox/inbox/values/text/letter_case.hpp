#pragma once

// The case of ASCII letters. `std::tolower` follows the program's locale, and
// in Turkish it does not turn "I" into "i".

#include <algorithm>
#include <string>
#include <string_view>

namespace inbox {

[[nodiscard]] constexpr char ascii_lower(char letter) noexcept {
  return letter >= 'A' && letter <= 'Z' ? static_cast<char>(letter - 'A' + 'a')
                                        : letter;
}

[[nodiscard]] constexpr char ascii_upper(char letter) noexcept {
  return letter >= 'a' && letter <= 'z' ? static_cast<char>(letter - 'a' + 'A')
                                        : letter;
}

[[nodiscard]] inline std::string in_lower_case(std::string_view text) {
  std::string lower{text};
  std::ranges::transform(lower, lower.begin(), ascii_lower);
  return lower;
}

[[nodiscard]] constexpr bool
equal_ignoring_case(std::string_view left, std::string_view right) noexcept {
  return std::ranges::equal(left, right, {}, ascii_lower, ascii_lower);
}

} // namespace inbox
