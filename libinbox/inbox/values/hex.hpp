#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace inbox {

/// Lower-case hexadecimal digits, two for each octet.
std::string to_hex(std::string_view octets);

/// The octets that such digits stand for; nothing for any other text.
std::optional<std::string> from_hex(std::string_view digits);

/// Writes "%", spaces, control characters, bytes outside ASCII and those in
/// `also` as "%XX".
std::string percent_encode(std::string_view text, std::string_view also = {});

/// Nothing if a percent sign lacks its two hexadecimal digits.
std::optional<std::string> percent_decode(std::string_view text);

/// As `percent_decode`, and nothing for a NUL, which would cut the part short.
std::optional<std::string> decode_url_part(std::string_view text);

} // namespace inbox
