#pragma once

#include <cstdint>
#include <string>

#include <CLI/CLI.hpp>

#include "octets.hpp"

namespace inboxctl {

/// Declares an option for a number of bytes, such as 4096, 64KiB or 1GiB.
/// @param bytes holds the default, which the help shows.
inline CLI::Option* add_size(CLI::App& command, const std::string& name,
                             std::uint64_t& bytes, const std::string& help) {
  const auto check_sign = [](const std::string& text) {
    return text.starts_with('-') ? "must not be negative" : std::string{};
  };
  // The transform that is added last runs first.
  return command
    .add_option(name, bytes, help + " (default: " + size_text(bytes) + ")")
    ->type_name("SIZE")
    ->transform(CLI::AsSizeValue{true}.description(""))
    ->transform(CLI::Validator{check_sign, ""});
}

} // namespace inboxctl
