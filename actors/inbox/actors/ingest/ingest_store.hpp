#pragma once

#include "inbox/actors/writer/job_writer.hpp"
#include "inbox/store/control/ingested_ids.hpp"

namespace inbox::actors {

/// Turns a broker's messages into jobs of one queue, once for each message id.
class ingest_store {
public:
  ingest_store(subscription queue, std::shared_ptr<const job_writer> writer)
    : queue_{std::move(queue)},
      writer_{std::move(writer)},
      ids_{writer_->sql(), queue_} {}

  const subscription& queue() const noexcept { return queue_; }
  const ingested_ids& ids() const noexcept { return ids_; }

  /// Checks the queue's table, and creates the table of ids if it is missing.
  expected<void> prepare(connection& link) const;

  /// Adds the messages that are new, and their ids, in one transaction. It is
  /// safe to repeat after any error, since it looks the ids up first.
  /// @returns how many jobs were added.
  expected<std::size_t> store(connection& link,
                              std::span<const outgoing> messages) const;

private:
  subscription queue_;
  std::shared_ptr<const job_writer> writer_;
  ingested_ids ids_;
};

} // namespace inbox::actors
