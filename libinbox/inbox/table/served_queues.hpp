#pragma once

#include <algorithm>

#include "inbox/admin/process_status.hpp"
#include "inbox/table/subscription.hpp"

namespace inbox {

/// How a process names a queue in its heartbeat.
inline served_queue as_served(const subscription& queue) {
  return {.table = queue.description.name().name(),
          .group = queue.description.has(column_role::group)
                     ? std::string{queue.group()}
                     : "",
          .holds_actors = queue.holds_actors};
}

/// False if the process reports that it has no worker node, no working handler
/// or only failing claims.
inline bool can_start_jobs(const served_queue& served) {
  return !served.capacity || served.capacity->jobs > 0;
}

/// Whether that process serves the queue, in a way that passes the test.
inline bool serves_queue(const process_status& process,
                         const subscription& queue,
                         bool (*test)(const served_queue&) = nullptr) {
  const auto wanted = as_served(queue);
  return std::ranges::any_of(process.queues, [&](const served_queue& served) {
    return served.table == wanted.table && served.group == wanted.group
           && (test == nullptr || test(served));
  });
}

/// Whether that process serves the queue, and can start its jobs.
inline bool can_run_queue(const process_status& process,
                          const subscription& queue) {
  return serves_queue(process, queue, can_start_jobs);
}

/// A process as `doctor --json` and the web UI show it.
template <class Json>
Json process_json(const process_status& process) {
  auto queues = Json::array();
  for (const auto& queue : process.queues)
    queues.push_back({{"queue", queue.name()},
                      {"table", queue.table},
                      {"nodes", queue.nodes}});
  return {{"host", process.host},
          {"pid", process.pid},
          {"version", process.version},
          {"started_at", to_rfc3339(process.started_at)},
          {"seen_at", to_rfc3339(process.seen_at)},
          {"queues", std::move(queues)},
          {"schedules", process.schedules}};
}

} // namespace inbox
