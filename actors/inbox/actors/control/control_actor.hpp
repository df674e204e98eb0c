#pragma once

// The control actor polls the control tables, and sends `set_paused` and
// `row_cancelled` to the queues.

#include "inbox/actors/control/control_tables.hpp"
#include "inbox/actors/lease/protocol.hpp"
#include "inbox/actors/runtime/reply.hpp"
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

using control_actor
  = interface<caf::result<void>(read_controls),
              caf::result<void>(controls_read), caf::result<void>(tick)>;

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
  log_sink log;
  bool starts_paused = false; ///< until the control table has been read
};

/// Polling begins with the first `read_controls`.
control_actor spawn_control(caf::actor_system& system,
                            control_settings settings);

} // namespace inbox::actors
