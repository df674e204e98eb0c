#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "inbox/http/endpoint.hpp"
#include "inbox/values/hex.hpp"

namespace inbox::http {

/// True for UTF-8 without control characters, and without the outer spaces that
/// a server would trim.
bool is_header_value(std::string_view text);

/// A request's header lines in libcurl's notation, signed for the time `now`.
/// @returns `errc::undecodable` for a header that HTTP cannot carry.
expected<std::vector<std::string>>
header_lines(const endpoint& target, const request& message, time_point now);

} // namespace inbox::http
