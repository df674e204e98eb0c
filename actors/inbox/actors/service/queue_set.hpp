#pragma once

#include "inbox/actors/service/declared_queues.hpp"
#include "inbox/actors/service/queue_shard.hpp"
#include "inbox/actors/service/service_table.hpp"
#include "inbox/actors/service_snapshot.hpp"
#include "inbox/actors/writer/batch_writer.hpp"

namespace inbox::actors {

/// The part of a service that serves the queues of one database, with their
/// connection pool. A service has one, and one more for each outbox relay.
class queue_set final : public service_part {
public:
  queue_set(service_context context, inbox::pool source);

  declared_queues& declared() noexcept { return declared_; }
  const declared_queues& declared() const noexcept { return declared_; }
  const connection_pool& pool() const noexcept { return *pools_->main(); }
  /// The pool for work on a queue's tables.
  shard_pools::shared_pool pool_of(const subscription& queue) const {
    return pools_->of(queue.description.name());
  }
  /// False if the node of the queue's schema did not respond to `connect`.
  bool was_reachable(const subscription& queue) const {
    return !pools_->unreachable().contains(queue.description.name().schema());
  }
  std::shared_ptr<const job_writer> writer() const { return writer_; }
  /// The service opens and closes it.
  const std::shared_ptr<batch_writer>& requests() const { return requests_; }
  /// Under a `connection_limit` the monitor and the page borrow from the pool.
  /// Empty without a limit.
  pool_source pool_for_monitoring() const;
  /// Sets where the messages go that handlers publish.
  void publish_to(publisher target) { publisher_ = std::move(target); }

  /// Adds the `signals_queue` of each standard table with workflows, unless it
  /// is served already.
  void declare_signal_routers();

  expected<void> check() override { return declared_.check(); }
  std::vector<connection_use> connections() const override {
    return declared_.connections(pools_->all().size());
  }
  /// Opens the pool and checks the tables. After a failure nothing is open, and
  /// it may be called again.
  expected<void> connect();
  /// Undoes `connect`.
  void disconnect();
  /// @pre `connect` succeeded.
  expected<void> start() override;
  void stop() override;

  // Thread-safe.

  /// @param queue every queue when it is empty.
  void wake(std::string_view queue) const;
  /// Returns once the queue obeys what its control table says now.
  void refresh_controls(const subscription& queue) const;
  service_snapshot snapshot() const;

private:
  const database& source() const { return **declared_.source().to; }
  expected<void> examine(connection& database, const dialect& assumed,
                         pool_watches& watches);
  expected<void> open_limits();
  void log_notes() const;
  queue_shard& shard_for(const subscription& queue);
  void spawn_queue(std::size_t position);
  queue_settings settings_for(std::size_t queue,
                              const queue_shard& shard) const;
  expected<void> begin_claiming(expected<void> ready);

  service_context context_;
  declared_queues declared_;
  std::shared_ptr<shard_pools> pools_ = std::make_shared<shard_pools>();
  std::shared_ptr<job_writer> writer_;
  std::shared_ptr<batch_writer> requests_ = std::make_shared<batch_writer>(
    writer_);
  std::shared_ptr<store::notifier> notifier_; ///< null before the start
  std::optional<publisher> publisher_;
  std::vector<shared_statements> statements_;       ///< by queue
  std::vector<std::shared_ptr<key_limits>> limits_; ///< by queue; may be null
  std::vector<std::string> notes_; ///< warnings about the tables

  mutable std::mutex mutex_; ///< guards the members below
  std::list<queue_shard> shards_;
  std::vector<std::unique_ptr<queue_runtime>> running_;
  std::vector<queue_snapshot> final_metrics_; ///< from the stop on
  duration clock_skew_{};
};

} // namespace inbox::actors
