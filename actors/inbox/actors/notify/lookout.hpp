#pragma once

// The lookout of a table finds new jobs for all of its idle queues, by one
// query on a spare connection, and wakes those that have any.

#include "inbox/actors/notify/queue_watch.hpp"
#include "inbox/actors/sessions/session_protocol.hpp"

namespace inbox::actors {

/// A queue that leaves its polls to a lookout.
struct polled_queue {
  shared_statements statements; ///< with a probe
  waker wake;
  std::shared_ptr<queue_watch> watch;
};

/// From a connection: the result of a probe.
struct shared_poll_ended {
  using local = void;
  /// The queues that have a job; nothing if no connection was free.
  std::optional<expected<std::vector<std::size_t>>> due{};
  instant::duration cost{};
};

/// `wake` says that this process has written a job for one of the queues.
using lookout = interface<caf::result<void>(shared_poll_ended),
                          caf::result<void>(wake), caf::result<void>(tick)>;

struct lookout_settings {
  shared_database database;
  session_pool pool;
  clock_source clock;
  std::vector<polled_queue> queues;
};

lookout spawn_lookout(caf::actor_system& system, lookout_settings settings);

} // namespace inbox::actors
