#pragma once

#include "inbox/actors/writer/write_budget.hpp"
#include "inbox/actors/writer/write_transaction.hpp"

namespace inbox::actors {

/// A request to write. If the message is dropped, so is the request, which then
/// fails with `errc::closed`.
struct submit_write {
  using local = void;
  std::shared_ptr<write_request> request;

  static submit_write of(write_request request);
};

/// A connection has ended a transaction, or the pool has refused it.
struct write_ended {
  using local = void;
  std::shared_ptr<write_transaction> transaction;
};

/// Fails the waiting requests, and ends the writer.
struct close_writer {
  using local = void;
  reply<void> done;
};

/// Commits together what arrives during a round trip, on one pool.
/// `write_backlog` has the rules.
using writer_actor
  = interface<caf::result<void>(submit_write), caf::result<void>(write_ended),
              caf::result<void>(close_writer), caf::result<void>(tick)>;

using writer_handle = guarded_handle<writer_actor>;

/// @param handle is set to the actor. Connections report through it, so that
///        they can outlive the actor system once it is reset.
void spawn_writer(caf::actor_system& system,
                  const std::shared_ptr<writer_handle>& handle,
                  std::shared_ptr<const job_writer> jobs, write_budget budget);

} // namespace inbox::actors
