#pragma once

#include <map>
#include <string>
#include <variant>

#include "inbox/mysql/address.hpp"
#include "inbox/mysql/product.hpp"

namespace inbox::mysql {

/// The C library under the connector. MariaDB's and Oracle's give the same
/// options different meanings.
struct client_library {
  product vendor = product::mariadb;
  /// Where the system keeps its certificate authorities; empty if unknown.
  /// Oracle's library does not look for them.
  std::string ca_file{};
  std::string ca_folder{};
};

struct client_timeouts {
  int connect_seconds = 0;
  int read_seconds = 0;
};

using client_options
  = std::map<std::string, std::variant<bool, int, std::string>>;

/// All the options that the connector gets for one connection.
client_options choose_client_options(const address& server,
                                     const client_library& library,
                                     client_timeouts timeouts);

} // namespace inbox::mysql
