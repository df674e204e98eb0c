#pragma once

#include "inbox/actors/client/result_watcher.hpp"
#include "inbox/actors/writer/batch_writer.hpp"
#include "inbox/statements/added_signal.hpp"

namespace inbox::actors {

/// What the queue actors and result readers on one `pool` share: an actor
/// system, a writer and a result watcher. Connections open when they are first
/// needed. Thread-safe; only the destructor blocks.
class database_client {
public:
  /// The client that copies of this pool are using, or a new one.
  /// @param shard see `shard_of`; each has its own client.
  static expected<std::shared_ptr<database_client>>
  of(const pool& source, const std::string& shard);

  /// @pre the pool has a database.
  explicit database_client(const pool& source);
  ~database_client();

  const batch_writer& writer() const noexcept { return writer_; }
  const result_watcher& results() const noexcept { return results_; }
  /// Reports the death of one of the client's own actors.
  event_signal<failure>& deaths() noexcept { return deaths_; }

private:
  std::shared_ptr<const job_writer> open_writer(const pool& source);
  failure_sink death_sink();

  event_signal<failure> deaths_;
  std::atomic<bool> is_broken_{false};
  private_system system_;
  std::shared_ptr<connection_pool> connections_
    = std::make_shared<connection_pool>();
  batch_writer writer_;
  result_watcher results_;
};

} // namespace inbox::actors
