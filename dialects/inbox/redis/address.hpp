#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "inbox/values/error.hpp"
#include "inbox/values/login_refusals.hpp"
#include "inbox/values/text/url.hpp"

namespace inbox::redis {

/// Where a server is, and who logs in. No message shows the password.
struct address {
  std::string user;
  std::string password;
  std::string host; ///< empty with a socket
  std::uint16_t port = 6379;
  std::string socket;      ///< a path; empty for TCP
  std::string description; ///< "redis at db:6379" (C-117)
  std::uint32_t database = 0;
  bool uses_tls = false;
  std::string ca_file{};   ///< empty for the system's authorities
  std::string cert_file{}; ///< the client certificate, if any
  std::string key_file{};  ///< its private key
  /// Shared by all connections to this server.
  std::shared_ptr<login_refusals> refusals = std::make_shared<login_refusals>();
};

/// Reads `redis://user:password@host:port/number`, where all but the host may
/// be missing, or `redis:?socket=/path`. The number of a database applies
/// to streams only: Pub/Sub channels are shared by the whole server.
/// `rediss://` uses TLS, and takes `ca_file`, `cert_file` and `key_file`.
/// @returns `errc::unknown_database` for anything else. The message shows
///          nothing that may be a password.
expected<address> read_address(std::string_view url);

/// Reads the server's part of a URL. The caller checks for unknown options.
expected<address> address_of(const url_parts& url);

} // namespace inbox::redis
