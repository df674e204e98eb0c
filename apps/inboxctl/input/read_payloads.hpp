#pragma once

#include <optional>
#include <string>

#include "input/payload_parser.hpp"
#include "input/spool.hpp"
#include "reporter.hpp"

namespace inboxctl {

/// Where payloads come from, and how they are divided.
struct payload_source {
  std::optional<std::string> text{}; ///< instead of a file
  std::string file{};                ///< empty for standard input
  input_format format = input_format::whole;
  std::uint64_t max_size = default_max_payload_size;
  std::optional<std::string> encoding{}; ///< a name for iconv
};

/// Reads and validates the whole input, and shows progress meanwhile.
/// @returns the payloads with their line numbers, or the first error, whose
///          message begins with the name of the input or of the wrong option.
inbox::expected<spool> read_payloads(const payload_source& source,
                                     const reporter& output);

} // namespace inboxctl
