#pragma once

#include <map>
#include <memory>
#include <mutex>

#include "inbox/statements/driver.hpp"
#include "inbox/values/log.hpp"

namespace inbox::actors {

struct queue_watches;

/// The watches of all queues in a connection pool. Thread-safe.
class pool_watches {
public:
  pool_watches(shared_database source, log_sink log)
    : source_{std::move(source)}, log_{std::move(log)} {}

  /// Prepares a queue's statements and starts to watch it, unless it is watched
  /// already or the database has no tables, as a broker.
  expected<void> prepare(connection& database, const shared_statements& queue);

  /// Null for a queue that is not watched. Valid for as long as this is.
  queue_watches* find(const shared_statements& queue) const;

private:
  shared_database source_;
  log_sink log_;
  mutable std::mutex mutex_;
  std::map<shared_statements, std::shared_ptr<queue_watches>> watches_;
};

/// Runs a trip, and follows schema changes if its queue is watched. It checks
/// the tables before a job moves to the dead-letter table, and before a claim
/// when the queue's watch is due. It also keeps claims away from jobs that are
/// locked or rejected.
/// @param watches null for a pool that watches no queue.
trip_result run_watched(const pool_watches* watches, connection& database,
                        const trip& request, time_point now);

/// `connection::run_as_one`, with the checks of `run_watched`.
std::optional<std::vector<trip_result>>
run_watched_as_one(const pool_watches* watches, connection& database,
                   std::span<const trip* const> requests, time_point now);

} // namespace inbox::actors
