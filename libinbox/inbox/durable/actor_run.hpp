#pragma once

#include "inbox/replay/job_run.hpp"

namespace inbox {

/// The attempt at a claimed job of a queue of workflows or typed actors.
/// The arguments outlive it.
/// @param is_repeated an earlier run of this delivery may have stored a run id,
///        which the claimed row does not show.
std::unique_ptr<job_run> start_run(const workflow_environment& environment,
                                   const context& job,
                                   bool is_repeated = false);

} // namespace inbox
