#pragma once

#include <atomic>

#include "inbox/actors/nodes/node_hub.hpp"

namespace inbox::actors {

struct gate_settings {
  std::shared_ptr<node_hub> hub;
  std::string secret;
  duration lost_after = 5s; ///< of a node's silence
  /// Until this is set, the gate ignores exit messages: any peer can send one.
  std::shared_ptr<const std::atomic<bool>> is_closing;
  log_sink log;
  caf::actor desk{}; ///< for front nodes
};

/// Lets nodes in that know the secret, and passes on what they say.
/// It ends on an exit message, once `is_closing` is set.
node_gate spawn_gate(caf::actor_system& sys, gate_settings settings);

} // namespace inbox::actors
