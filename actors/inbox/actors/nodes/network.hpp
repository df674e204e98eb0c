#pragma once

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>

#include "inbox/actors/node_access.hpp"
#include "inbox/actors/nodes/wire.hpp"

namespace inbox::actors {

/// An actor system that talks to others, by TLS where files are given. Whoever
/// ends a connection for good ends its system.
class network {
public:
  explicit network(const std::optional<tls_files>& tls);

  caf::actor_system& system() noexcept { return system_; }

  /// Lets nodes find the gate. @param port 0 for any free one.
  /// @returns the port; `errc::connect` when it cannot be had.
  expected<std::uint16_t> publish(const node_gate& gate,
                                  const std::string& address,
                                  std::uint16_t port);

  /// Finds the gate of a service.
  /// @param timeout for the handshake. If that fails, all connections end.
  expected<node_gate> find(const std::string& host, std::uint16_t port,
                           duration timeout = 10s);

private:
  std::expected<node_gate, caf::error>
  handshake(const std::string& host, std::uint16_t port, duration timeout);

  bool has_tls_;
  caf::actor_system_config config_;
  caf::actor_system system_;
};

} // namespace inbox::actors
