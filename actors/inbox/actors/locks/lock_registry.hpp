#pragma once

#include "inbox/actors/locks/session_threads.hpp"

namespace inbox::actors {

/// A session whose worker is done with it, for now or for good.
struct session_over {
  using local = void;
  std::shared_ptr<session_work> work;
};

/// The threads that serve a queue's sessions.
struct serve_by {
  using local = void;
  std::shared_ptr<session_threads> threads;
};

/// Owns the sessions whose rows are in work, and the workers that serve them;
/// knows which rows wait for one another. Lends a session to a worker for each
/// claim that the claimer wants, and gives it back when the worker is done.
using lock_registry
  = interface<caf::result<void>(serve_by), caf::result<void>(want),
              caf::result<void>(drain), caf::result<void>(lent),
              caf::result<void>(not_lent), caf::result<void>(trip_done),
              caf::result<void>(session_news), caf::result<void>(session_over),
              caf::result<void>(set_paused), caf::result<void>(tick)>;

/// Starts it. It waits for `serve_by`, and ends once it is told to drain and
/// every session is back.
/// @param of its `book` says how many workers there are, all idle.
lock_registry
spawn_lock_registry(caf::actor_system& sys,
                    std::shared_ptr<const session_work::settings> of,
                    session_pool pool, supervisor work);

} // namespace inbox::actors
