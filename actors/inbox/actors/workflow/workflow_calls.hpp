#pragma once

#include "inbox/actors/sessions/connection_pool.hpp"
#include "inbox/durable/actor_run.hpp"

namespace inbox::actors {

using shared_workflows = std::shared_ptr<const workflow_environment>;

using connection_lender = decltype(workflow_environment::with_connection);

/// Borrows from this pool. A step leaves one connection to the queues, which
/// the service needs to extend leases.
connection_lender borrowing_from(std::shared_ptr<const connection_pool> pool,
                                 bool has_one_writer);

/// For a queue whose handler is no workflow, and would finish each actor.
/// @returns `errc::declaration` if the queue holds typed actors.
expected<void> check_has_no_actors(connection& database, const dialect& sql,
                                   const subscription& queue);

/// Attaches the last write of an attempt to its job's settlement.
/// @returns the attempt's answer.
handled end_attempt(const delivery& job, const job_run& run,
                    job_run::pause last);

/// A handler that waits for each checkpoint on its thread. Layers and
/// tracers need that, because they wrap a function call.
handler blocking_handler(shared_workflows workflows);

} // namespace inbox::actors
