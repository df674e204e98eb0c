#pragma once

#include <cstddef>
#include <string>

#include "inbox/values/error.hpp"

namespace inbox::detail {

/// The size limit of configuration files, saved tables and secret files.
inline constexpr std::size_t max_small_file_size = std::size_t{64} << 20U;

/// Reads a whole file or pipe, and stops early if it has no end.
/// @returns `errc::too_large` past the limit, and `errc::invalid_config` for
///          other errors. The message is only the reason, without the path.
expected<std::string> read_small_file(const std::string& path);

} // namespace inbox::detail
