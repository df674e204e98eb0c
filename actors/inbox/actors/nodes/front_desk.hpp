#pragma once

#include "inbox/actors/detail/offered_queue.hpp"
#include "inbox/actors/nodes/wire.hpp"
#include "inbox/values/log.hpp"

namespace inbox::actors {

/// The gate has let a front node in.
struct front_joined {
  using local = void;
  node_ticket ticket = 0;
  std::string name{};
  reply_link node{};
};

/// Front nodes may use this queue from now on.
struct add_offer {
  using local = void;
  pool database;
  inbox::detail::offered_queue offered;
};

/// Passes the requests of front nodes to the process's own handles, and their
/// replies back. It ends on an exit message.
caf::actor spawn_front_desk(caf::actor_system& system, duration lost_after,
                            log_sink log);

} // namespace inbox::actors
