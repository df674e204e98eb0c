#pragma once

#include "inbox/admin/workflow_status.hpp"

#include "workspace.hpp"

namespace inboxctl {

/// Which of these jobs wait for something, or were cancelled. The statuses only
/// add detail to a command's output, so a failure is logged as a warning.
inbox::workflow_statuses read_statuses(const workspace& work,
                                       const inbox::subscription& queue,
                                       std::span<const inbox::value> ids);

/// The status of one job, whose id may be given as text.
inbox::workflow_status read_status(const workspace& work, inbox::admin& admin,
                                   const inbox::subscription& queue,
                                   const inbox::value& id);

/// The statuses of listed jobs of the workspace's first queue.
inbox::workflow_statuses
statuses_of(const workspace& work, const std::vector<inbox::job_summary>& jobs);

/// The state as `list` prints it.
std::string state_name(const inbox::job_summary& job,
                       const inbox::workflow_status& status);

/// `waiting for signal "approved"`, with the deadline if the wait has one.
std::string wait_text(const inbox::job_wait& wait);

} // namespace inboxctl
