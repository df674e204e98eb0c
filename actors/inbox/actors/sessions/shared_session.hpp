#pragma once

#include "inbox/actors/sessions/session_protocol.hpp"

namespace inbox::actors {

/// Lends itself to many at once. What they ask for while a trip runs leaves in
/// the next one, in one commit: a commit costs more than a row.
using shared_session
  = interface<caf::result<void>(borrow), caf::result<void>(withdraw),
              caf::result<void>(end_loan), caf::result<void>(run_trip),
              caf::result<void>(lent), caf::result<void>(not_lent),
              caf::result<void>(trip_done), caf::result<void>(tick)>;

/// Starts one over the sessions of a pool; it ends with the pool. It is for
/// trips of the lease form that settle rows and claim others. One that is slow,
/// or that the database refuses, runs by itself until it is quick again, so
/// that no queue waits for long for another one's.
shared_session spawn_shared_session(caf::actor_system& sys, session_pool pool);

} // namespace inbox::actors
