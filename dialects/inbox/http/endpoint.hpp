#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "inbox/http/client.hpp"

namespace inbox::http {

/// A checked URL with its options and settings.
struct endpoint {
  std::string url;    ///< without the fragment; may contain credentials
  std::string origin; ///< scheme, host and port
  std::string token;  ///< a bearer token, or empty
  std::string ca_file;
  std::string cert_file;
  std::string key_file;
  std::vector<std::string> signing_keys; ///< the decoded secrets
  client_settings settings;

  static expected<endpoint> parse(std::string_view url,
                                  const client_settings& settings);
};

} // namespace inbox::http
