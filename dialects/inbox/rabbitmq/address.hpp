#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "inbox/values/error.hpp"

namespace inbox::rabbitmq {

/// The most bytes that AMQP allows in a name, a routing key or a property.
inline constexpr std::size_t max_short_string = 255;

/// Where the broker is, and how to log in.
struct address {
  std::string host;
  int port = 0;
  std::string user;
  std::string password;
  std::string vhost;
  std::string exchange;
  int heartbeat_seconds = 0;
  bool tls = false;
  std::string ca_file;
  std::string cert_file;
  std::string key_file;

  static expected<address> parse(std::string_view url);

  /// "rabbitmq at host:5672".
  std::string description() const;
};

} // namespace inbox::rabbitmq
