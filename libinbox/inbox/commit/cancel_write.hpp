#pragma once

#include "inbox/commit/job_writes.hpp"
#include "inbox/delivery/delivery.hpp"

namespace inbox {

/// Makes a settlement that cancels a workflow release it for its clean-up
/// instead, unless the cancel is forced. That is decided under the job's lock,
/// because `steps::handle_cancel` may commit while the cancel is on its way.
void add_cancel_write(settlement& end, const delivery& job);

} // namespace inbox
