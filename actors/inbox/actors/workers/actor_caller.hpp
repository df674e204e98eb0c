#pragma once

#include "inbox/actors/actor_handler.hpp"
#include "inbox/actors/workers/actor_call_book.hpp"

namespace inbox::actors {

/// Jobs to send to the handler actor.
struct work {
  using local = void;
  std::vector<shared_delivery> jobs;
  async_reply reply;
};

/// The handler actor is to end a job early.
struct stop_work {
  using local = void;
  shared_delivery job;
  stop_reason why = stop_reason::none;
};

/// Sends the requests to one handler actor. It lives in that actor's system,
/// because a request cannot cross systems.
using actor_caller
  = interface<caf::result<void>(work), caf::result<void>(stop_work),
              caf::result<void>(progress_report), caf::result<void>(tick)>;

struct actor_caller_settings {
  duration timeout{};                       ///< of a job; zero means none
  std::shared_ptr<actor_suspects> suspects; ///< null without a factory
  /// Receives why the actor takes no jobs, or "" when it responds again. Called
  /// before the jobs return. `has_worked`: it has returned an outcome, or a job
  /// has ended it. That job has its own backoff.
  std::function<void(const std::string& problem, bool has_worked)> on_change;
};

actor_caller spawn_actor_caller(const actor_handler& target,
                                actor_caller_settings settings);

/// Ends a caller once it has returned all its jobs.
void retire_caller(const actor_caller& caller);

inline bool is_remote_actor(const caf::actor& actor) {
  return actor.node() != actor.home_system().node();
}

/// True a moment before the down message arrives.
inline bool has_actor_ended(const caf::actor& actor) {
  return actor->getf(caf::abstract_actor::is_terminated_flag);
}

} // namespace inbox::actors
