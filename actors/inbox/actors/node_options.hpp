#pragma once

#include "inbox/actors/front_node.hpp"
#include "inbox/actors/node_port.hpp"

namespace inbox {

/// The group `inbox.nodes` in CAF's configuration file and command line.
/// Make it a member of the program's configuration, as `host_options`.
class node_options {
public:
  /// Declares the options, and calls `configure`.
  node_options(caf::actor_system_config& config,
               caf::config_option_set& options);

  /// For `front_node::open`. @returns an error that names the option.
  [[nodiscard]] expected<front_node_settings> front() const;

  /// For `node_port::open`. @returns an error that names the option.
  [[nodiscard]] expected<node_port_settings> port() const;

private:
  const caf::actor_system_config* config_;
};

} // namespace inbox
