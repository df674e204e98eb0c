#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include "inbox/delivery/context.hpp"

namespace inboxctl {

inline constexpr std::uint64_t default_max_output_size = 16U << 20U;

/// A program that was found, ready to be started.
struct program {
  std::string file;               ///< Absolute.
  std::vector<std::string> words; ///< As configured: its name, its arguments.
  /// Bytes of standard output with which it may answer a batch.
  std::uint64_t max_output_size = default_max_output_size;
  /// The headers that it gets for a single job, if not the job's own.
  std::function<inbox::expected<inbox::header_map>(const inbox::delivery&)>
    headers{};
};

/// Why `file` cannot be started, a script's interpreter included; empty when
/// nothing is seen that keeps it from it.
std::string trouble_with(const std::filesystem::path& file);

/// Looks the first of `words` up: with a slash in it relative to `folder`,
/// otherwise in PATH.
/// @returns `errc::invalid_setting` when there are no words, and
///          `errc::handler_failed` when there is `trouble_with` it.
inbox::expected<program> find_program(std::vector<std::string> words,
                                      const std::filesystem::path& folder);

} // namespace inboxctl
