#pragma once

// What is written when a job ends: its result, the count of its parent, the
// reply to an actor, the end of its mailbox, and the deletion of its run.

#include "inbox/commit/job_writes.hpp"
#include "inbox/delivery/delivery.hpp"
#include "inbox/store/workflows/children.hpp"

namespace inbox {

/// Adds the writes that a final settlement needs; a plain job needs none.
/// @param result of an ack; may be empty.
void add_end_writes(settlement& end, const delivery& job,
                    std::string_view result = {});

/// Whether the job has a run id, or may have got one since its claim.
bool may_have_run(const delivery& job);

/// Whether a settlement deletes its job. Otherwise the job stays until it is
/// pruned. Dropped jobs are only deleted where done jobs are.
bool deletes_job(const subscription& queue, event settled_by) noexcept;

/// Lets a workflow that has returned `drop` have a successor, as after an ack.
shared_write own_drop_write();

/// Deletes the run's records if the settlement deletes the job. Otherwise they
/// stay until the job is pruned.
shared_write end_of_run(std::string run_id);

} // namespace inbox
