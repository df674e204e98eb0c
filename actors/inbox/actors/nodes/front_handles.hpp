#pragma once

#include "inbox/actors/front_node.hpp"

namespace inbox::actors {

/// What a handle of a front node is for.
struct front_target {
  caf::actor client; ///< see `spawn_front_client`
  expected<std::string> queue;
  duration timeout{};
};

/// The actor behind a `durable_handle`. It encodes requests for the client.
caf::actor spawn_front_actors(
  front_target target,
  const std::function<caf::message_handler(inbox::detail::request_sender)>&
    handlers);

/// The actor behind a `front_queue`. It encodes jobs, waits and signals.
caf::actor spawn_front_queue(front_target target,
                             const inbox::detail::queue_types& types);

} // namespace inbox::actors
