#include "whole_number.hpp"

#include <charconv>

namespace inboxctl {

namespace {

/// @returns what is wrong with it; empty when nothing is.
std::string trouble_with(const std::string& text, std::uint32_t most) {
  std::uint64_t number = 0;
  const auto* end = text.data() + text.size();
  const auto [rest, wrong] = std::from_chars(text.data(), end, number);
  const bool too_large = wrong == std::errc::result_out_of_range
                         || number > most;
  if (rest == end && too_large)
    return "must be " + std::to_string(most) + " or less; it is " + text;
  if (rest != end || wrong != std::errc{} || number == 0)
    return "must be a whole number, 1 or more; it is " + text;
  return {};
}

} // namespace

CLI::Validator whole_number(std::uint32_t most) {
  return {[most](std::string& text) {
            const auto trouble = trouble_with(text, most);
            return trouble.empty() ? decimal_number()(text) : trouble;
          },
          ""};
}

CLI::Validator decimal_number() {
  return {[](std::string& text) {
            std::int64_t number = 0;
            const auto* end = text.data() + text.size();
            const auto [rest, wrong] = std::from_chars(
              text.data() + (text.starts_with('+') ? 1 : 0), end, number);
            if (rest != end || wrong != std::errc{})
              return "must be a whole number; it is " + text;
            text = std::to_string(number);
            return std::string{};
          },
          ""};
}

} // namespace inboxctl
