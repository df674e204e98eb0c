#pragma once

#include <set>

#include "inbox/actors/workflow/workflow_calls.hpp"
#include "inbox/actors/writer/job_writer.hpp"

namespace inbox::actors {

/// The `signals_queue` of the standard table that holds these workflows.
/// @param served all queues of the service.
expected<subscription>
signals_queue_beside(const subscription& workflows,
                     std::span<const subscription> served);

/// The batch handler of that queue. It stores each signal together with its own
/// job's result, and so exactly once.
struct signal_router {
  std::vector<handled>
  operator()(std::span<const std::shared_ptr<const delivery>> jobs,
             const std::shared_ptr<const stop_signal>& stop) const;

  /// After the commit, it wakes the queue of a workflow that is due now.
  std::shared_ptr<const job_writer> writer;
  connection_lender with_connection{};
  std::set<std::string> served_groups{}; ///< by this service
};

} // namespace inbox::actors
