#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "inbox/mysql/address.hpp"

namespace inbox::mysql {

/// A warning if TLS is not verified, or if a remote server offers TLS and the
/// URL does not say whether to use it. `client` made the client library.
std::optional<std::string> tls_warning(const address& where,
                                       bool server_offers_tls, product client);

/// What to append to a login error with this number, if TLS may be its cause.
std::string_view tls_advice(const address& where, int error_number) noexcept;

} // namespace inbox::mysql
