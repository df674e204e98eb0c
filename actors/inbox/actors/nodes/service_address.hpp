#pragma once

#include <vector>

#include "inbox/actors/node_access.hpp"
#include "inbox/values/error.hpp"

namespace inbox::actors {

struct service_address {
  std::string host;
  std::uint16_t port = 0;
};

/// Reads a node's list of "host:port" or "[::1]:port", and checks its TLS
/// files.
/// @returns `errc::invalid_setting`, also for an empty list.
expected<std::vector<service_address>>
check_services(const std::vector<std::string>& addresses,
               const node_access& access);

/// The host's name and the process id.
std::string own_node_name();

} // namespace inbox::actors
