#pragma once

// What an application can do to a queue of its running service. Each function
// waits for the database, and may be called from any thread.

#include "inbox/actors/service/queue_set.hpp"
#include "inbox/checks/redrive.hpp"

namespace inbox::actors {

/// @param described the table that the rows were made for.
expected<std::vector<row_id>> enqueue_rows(const queue_set& queues,
                                           std::string_view queue,
                                           const table& described,
                                           const new_rows& rows);

/// Changes the control table, and has this service obey at once.
/// @param paused_by resumes the queue when it is not set.
/// @returns whether that changed anything.
expected<bool> set_queue_paused(const queue_set& queues, std::string_view queue,
                                std::optional<std::string_view> paused_by);

expected<std::uint64_t> redrive_queue(const queue_set& queues,
                                      std::string_view queue,
                                      const redrive_options& options,
                                      const log_sink& log);

} // namespace inbox::actors
