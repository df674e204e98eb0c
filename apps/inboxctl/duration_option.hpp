#pragma once

#include <optional>

#include <CLI/App.hpp>

#include "inbox/values/time.hpp"

namespace inboxctl {

/// An option that takes a span of time, as in 30s, and says so when it refuses.
/// @param into outlives the parsing.
CLI::Option* add_duration(CLI::App& to, const std::string& name,
                          inbox::duration& into, const std::string& about);
/// The same where it matters whether the option is given.
CLI::Option* add_duration(CLI::App& to, const std::string& name,
                          std::optional<inbox::duration>& into,
                          const std::string& about);

/// An option that takes a date and time, in UTC unless it has an offset.
CLI::Option* add_date(CLI::App& to, const std::string& name,
                      std::optional<inbox::time_point>& into,
                      const std::string& about);

} // namespace inboxctl
