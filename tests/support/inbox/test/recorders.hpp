#pragma once

// Actors that stand in for the neighbours of an actor under test and write
// down what they are sent. A log outlives the actor that writes it.

#include "inbox/actors/lease/protocol.hpp"
#include "inbox/actors/queue/supervisor.hpp"
#include "inbox/actors/sessions/session_pool.hpp"

namespace inbox::test {

struct pool_log {
  std::vector<actors::borrow> borrows;
  std::vector<actors::withdraw> withdrawn;
  std::vector<actors::end_loan> returned;
};

struct session_log {
  std::vector<actors::run_trip> waiting;
  std::vector<actors::run_trips> together;
};

struct supervisor_log {
  std::vector<actors::settled_rows> written;
  std::vector<settlement> back; ///< of rows in the queue again
  std::vector<delivery_number> lost;
  int repayments = 0;
};

struct settler_log {
  std::vector<settlement> ended;
};

struct claimer_log {
  std::vector<std::uint32_t> credits;
  int recalls = 0;
  int wakes = 0;
  std::vector<actors::claimed> counts;
  std::vector<actors::claim_failed> failures;
  std::vector<actors::worker_free> freed;
};

struct holder_log {
  std::vector<actors::hold> holds;
  std::vector<settlement> ends;
};

actors::session_pool spawn_recorder(caf::actor_system& sys, pool_log& to);
actors::session spawn_recorder(caf::actor_system& sys, session_log& to);
actors::supervisor spawn_recorder(caf::actor_system& sys, supervisor_log& to);
actors::settler spawn_recorder(caf::actor_system& sys, settler_log& to);
/// Ends when it is told to drain.
actors::claimer spawn_recorder(caf::actor_system& sys, claimer_log& to);
actors::holder spawn_recorder(caf::actor_system& sys, holder_log& to);

} // namespace inbox::test
