#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "inbox/values/error.hpp"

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
};

/// Reads `redis://user:password@host:port/number`, where all but the host may
/// be missing, or `redis:?socket=/path`. The number of a database applies
/// to streams only: Pub/Sub channels are shared by the whole server.
/// @returns `errc::unknown_database` for anything else. The message shows
///          nothing that may be a password.
expected<address> read_address(std::string_view url);

} // namespace inbox::redis
