#pragma once

// The control actor polls the control tables, and sends `set_paused` and
// `row_cancelled` to the queues. Where no listener does so, it also polls for
// the jobs of idle queues, in the same round trip.

#include "inbox/actors/control/control_tables.hpp"
#include "inbox/actors/lease/protocol.hpp"
#include "inbox/actors/notify/lookout.hpp"
#include "inbox/actors/reply.hpp"
#include "inbox/actors/workers/cancel_requests.hpp"

namespace inbox::actors {

/// Read the control tables now.
struct read_controls {
  using local = void;
  /// Delivered once the queues have obeyed a read that began after this
  /// message.
  std::optional<reply<void>> done{};
};

/// From a connection: the result of a read.
struct controls_read {
  using local = void;
  expected<std::vector<queue_orders>> orders;
};

/// From now on, poll for all of these in one round trip.
struct share_polls {
  using local = void;
  std::vector<post> posts;
};

/// From a connection: a shared poll has ended.
struct shared_poll_ended {
  using local = void;
};

using control_actor
  = interface<caf::result<void>(read_controls),
              caf::result<void>(controls_read), caf::result<void>(share_polls),
              caf::result<void>(shared_poll_ended), caf::result<void>(tick)>;

/// The actors of one queue that take orders.
struct controlled_queue {
  shared_statements statements;
  std::vector<pausable> claimers;
  job_canceller jobs;
  std::shared_ptr<cancel_requests> cancelled
    = std::make_shared<cancel_requests>();
};

struct control_settings {
  shared_database database;
  std::vector<controlled_queue> queues;
  session_pool pool;
  duration interval{}; ///< between two polls; zero reads only on request
  clock_source clock;
  log_sink log;
  bool starts_paused = false; ///< until the control table has been read
};

/// A running control actor.
struct queue_control {
  control_actor actor;
  /// With these, a shared poll takes over the actor's own, and has it read only
  /// when there is something to read. Empty when it does not poll.
  std::vector<post> posts;
};

/// Polling begins with the first `read_controls`.
queue_control spawn_control(caf::actor_system& system,
                            control_settings settings);

} // namespace inbox::actors
