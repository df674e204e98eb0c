#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "inbox/values/error.hpp"

namespace inbox::nats {

/// Where the servers are, and how to log in.
struct address {
  std::vector<std::string> servers; ///< "nats://host:port", without a login
  std::string description;          ///< "nats at host:4222"
  std::string user;                 ///< a token, if there is no password
  std::string password;
  bool requires_tls = false;
  std::string ca_file;
  std::string cert_file;
  std::string key_file;
  std::string credentials_file;
};

/// @returns `errc::invalid_setting`, without any text of the URL.
expected<address> read_address(std::string_view url);

/// Refuses text that is no subject, and the subjects that the server itself
/// serves: publishing to `$JS.API.STREAM.DELETE.x` would delete a stream.
expected<void> check_subject(std::string_view subject, bool allow_wildcards);

} // namespace inbox::nats
