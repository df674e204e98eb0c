#pragma once

#include "inbox/actors/nodes/front_messages.hpp"
#include "inbox/values/log.hpp"

namespace inbox::actors {

/// Passes the requests of front nodes to the process's own handles, and their
/// replies back. It ends on an exit message.
caf::actor spawn_front_desk(caf::actor_system& system, duration lost_after,
                            log_sink log);

} // namespace inbox::actors
