#pragma once

#include <span>
#include <string>
#include <string_view>

#include "inbox/values/error.hpp"

namespace inbox::http {

/// The key bytes of a secret: Base64, usually after "whsec_".
expected<std::string> decode_secret(std::string_view secret);

/// The value of `webhook-signature`: "v1,BASE64" for each key.
std::string sign(std::span<const std::string> keys, std::string_view id,
                 std::string_view timestamp, std::string_view body);

} // namespace inbox::http
