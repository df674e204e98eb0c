#pragma once

#include "inbox/actors/service/declared_queues.hpp"
#include "inbox/actors/service/router.hpp"
#include "inbox/commit/job_channel.hpp"

namespace inbox::actors {

/// The row of a message, if it can commit in the database `jobs`.
inline expected<routed_row> row_to_commit(staged_message message,
                                          const std::string& name,
                                          const database& jobs) {
  if (!message.queue)
    return refuse(errc::no_route,
                  "\"" + name
                    + "\" is routed to a function or a broker, which cannot "
                      "share a commit; record it with outbox::track");
  if (message.database->description() != jobs.description())
    return refuse(errc::no_route,
                  "the outbox keeps \"" + name + "\" in "
                    + message.database->description() + ", and the job is in "
                    + jobs.description()
                    + "; give the outbox the service's database");
  // No publisher sends this record first, so the relay need not wait.
  if (message.record_writer)
    message.row.delay = {};
  return routed_row{.queue = std::move(message.queue),
                    .row = std::move(message.row)};
}

/// Lets the queues turn their follow-ups into rows.
/// @pre they have a database, and have not started.
inline void route_follow_ups(const declared_queues& queues,
                             const router& routes) {
  if (routes.broker())
    return;
  const auto find_row = [stage = routes.row_stager(),
                         jobs = *queues.source().to](const outgoing& message) {
    return stage(message).and_then([&](staged_message staged) {
      return row_to_commit(std::move(staged), message.name, *jobs);
    });
  };
  const auto shared = std::make_shared<const message_routes>(
    message_routes{.layers = routes.custom_layers(), .find_row = find_row});
  for (const auto& declared : queues.all())
    declared.queue.channel->route_by(shared);
}

} // namespace inbox::actors
