#pragma once

#include <future>
#include <list>

#include "inbox/actors/ingest/ingest_reader.hpp"
#include "inbox/actors/service/queue_set.hpp"
#include "inbox/actors/sessions/periodic_job.hpp"
#include "inbox/actors/workers/task_thread.hpp"

namespace inbox::actors {

/// The part of a service that copies from brokers into queues. A source is a
/// blocking driver, so each has a thread. Jobs are written through the pool.
class ingest_part final : public service_part {
public:
  /// @param context and `queues` outlive this.
  ingest_part(const service_context& context, const queue_set& queues)
    : context_{context}, queues_{queues} {}

  /// Invalid arguments are reported by `check`.
  void add(expected<shared_source> from, expected<subscription> queue,
           ingest_settings settings);

  expected<void> check() override;
  expected<void> start() override;
  void drain() override { stop_.request_stop(); }
  void stop() override;

  /// Adds the sources' metrics, and what they mean for health. Thread-safe.
  void add_to(service_snapshot& snapshot) const;

private:
  struct declared {
    expected<shared_source> from;
    expected<subscription> queue;
    ingest_settings settings;
  };

  struct running {
    std::shared_ptr<ingest_reader> reader;
    task_thread thread{};
    std::future<void> ended{};
    std::unique_ptr<periodic_job> pruning{};
  };

  expected<void> start_one(const declared& ingest);
  /// The longest `keep_ids` of the ingests into a queue.
  duration longest_keep(const subscription& queue) const;
  std::unique_ptr<periodic_job>
  prune_ids(std::shared_ptr<const ingest_reader> reader, duration keep) const;

  const service_context& context_;
  const queue_set& queues_;
  std::vector<declared> declared_;
  std::stop_source stop_;
  mutable std::mutex mutex_; ///< guards the list, not its elements
  std::list<running> running_;
};

} // namespace inbox::actors
