#pragma once

#include <functional>

#include "inbox/actors/nodes/node_workers.hpp"
#include "inbox/actors/nodes/wire.hpp"
#include "inbox/values/log.hpp"

namespace inbox::actors {

/// What a node brings along to a service.
struct link_settings {
  std::string name;
  std::vector<std::string> queues{};
  std::uint32_t slots = 1;
  std::string secret;
  duration lost_after = 5s; ///< of the service's silence
  std::string service{};    ///< its address, for people
  log_sink log;
  /// Called once, when the connection is over; with nothing when the node
  /// wanted it so.
  std::function<void(std::optional<failure>)> on_end{};
  std::function<void(reply_batch)> on_replies{}; ///< empty in a worker node
};

/// The node's workers, and the ends of their calls. A front node has none.
struct begin_work {
  using local = void;
  std::shared_ptr<node_workers> line{};
  std::shared_ptr<call_ends> ends{};
};

/// Calls have ended.
struct work_ended {
  using local = void;
};

/// Takes no more rows, and ends once it has none.
struct leave_service {
  using local = void;
};

/// The attempt to connect has succeeded.
struct link_opened {
  using local = void;
};

/// The connection, or the attempt to connect, is over.
struct link_ended {
  using local = void;
  std::optional<failure> why; ///< nothing if the node is leaving
};

/// A node's connection to one service: joins it, hands its rows to the workers,
/// and answers. In a front node it passes requests and replies on instead.
using link = node_link::extend_with<
  reply_link, request_gate,
  interface<caf::result<void>(begin_work), caf::result<void>(work_ended),
            caf::result<void>(leave_service), caf::result<void>(tick)>>;

link spawn_link(caf::actor_system& sys, link_settings settings, node_gate gate);

} // namespace inbox::actors
