#pragma once

#include <cstdint>
#include <limits>

#include <CLI/App.hpp>

namespace inboxctl {

/// Accepts whole numbers from 1 to `most`, and says so when it refuses.
CLI::Validator
whole_number(std::uint32_t most = std::numeric_limits<std::uint32_t>::max());

/// For `transform`: a decimal integer. CLI11 would read 010 as 8.
CLI::Validator decimal_number();

} // namespace inboxctl
