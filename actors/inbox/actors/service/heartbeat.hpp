#pragma once

#include <map>
#include <semaphore>

#include "inbox/actors/service/queue_set.hpp"
#include "inbox/actors/sessions/periodic_job.hpp"
#include "inbox/admin/process_status.hpp"

namespace inbox::actors {

/// The part of a service that tells operators what it serves, in each schema
/// that has the table inbox_processes. Recovery does not need that, so a
/// failure is only logged. It also reports what durable actors are doing.
class heartbeat final : public service_part {
public:
  /// The arguments outlive this.
  heartbeat(const service_context& context, const queue_set& queues,
            std::function<std::vector<schedule_snapshot>()> schedules)
    : context_{context}, queues_{queues}, schedules_{std::move(schedules)} {}

  expected<void> start() override;
  /// Begins to delete the heartbeat.
  void drain() override;
  void stop() override;

private:
  struct schema {
    table_name beside;
    std::string id; ///< its own: two spellings may name the same schema
    bool has_table = false;
    instant next_sweep{};
  };

  /// The schemas that use one pool.
  struct shard {
    std::vector<schema> schemas;
    /// By queue: at this heartbeat, and at the one before.
    std::map<std::string, queue_snapshot> metrics, earlier_metrics;
    instant next_beat{};
    std::map<std::string, actor_activity> activity; ///< by queue of actors
    std::string code_wait_marks; ///< of all queues, at the last call of `beat`
    std::optional<periodic_job> job; ///< Last: it uses the others.
  };

  /// Replaces the job of each shard that has schemas.
  void repeat(duration (heartbeat::*job)(shard&, connection*));
  duration beat(shard& part, connection* database);
  /// @returns whether actors are at work, were at the last call, or have been
  ///          left to other code.
  bool note_activity(shard& part, const service_snapshot& now) const;
  void log_hang(const std::string& queue, const hanging_message& message) const;
  duration leave(shard& part, connection* database);
  served_queue describe(const shard& part,
                        const declared_queue& declared) const;
  expected<void> write(connection& database, const shard& part,
                       schema& in) const;

  const service_context& context_;
  const queue_set& queues_;
  std::function<std::vector<schedule_snapshot>()> schedules_;
  process_status process_;
  std::atomic<bool> has_warned_{false};
  std::counting_semaphore<> has_left_{0};
  std::map<shard_pools::shared_pool, shard> shards_; ///< Last, for their jobs.
};

} // namespace inbox::actors
