#pragma once

#include "inbox/actors/sessions/connection_pool.hpp"

namespace inbox::actors {

/// Runs a job on a pool's connections repeatedly: an actor holds the timer, and
/// the job blocks on the connection's thread. Runs never overlap.
class periodic_job {
public:
  /// A delay after which the job does not run again.
  static constexpr duration never = duration::max();

  struct settings {
    std::string name; ///< of the actor, for the report of its death
    /// Called before each run. Null counts as a closed pool.
    std::function<std::shared_ptr<const connection_pool>()> pool;
    /// Receives a connection, or the reason why there is none; it must not
    /// block in that case. Returns the time until its next run.
    std::function<duration(connection*, const failure*)> job;
    duration first_delay{};
    failure_sink on_death; ///< also receives an exception of the job
    loan_purpose purpose = loan_purpose::other;
  };

  /// @param system outlives this.
  periodic_job(caf::actor_system& system, settings options);
  /// Interrupts a run in progress and waits for it. No run starts afterwards.
  ~periodic_job();
  periodic_job(const periodic_job&) = delete;
  periodic_job& operator=(const periodic_job&) = delete;

private:
  class state;
  std::shared_ptr<state> state_; ///< shared with the actor and the queued job
};

} // namespace inbox::actors
