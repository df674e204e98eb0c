#pragma once

#include "inbox/actors/front_node.hpp"
#include "inbox/actors/nodes/front_messages.hpp"
#include "inbox/actors/runtime/supervision.hpp"

namespace inbox::actors {

/// The actor that carries out what the `front_book` decides. It ends on an exit
/// message, after it has failed the open requests.
/// @param seats the system of the seats, whose actors the client refers to.
caf::actor spawn_front_client(caf::actor_system& host,
                              const front_node_settings& settings,
                              std::shared_ptr<private_system> seats);

} // namespace inbox::actors
