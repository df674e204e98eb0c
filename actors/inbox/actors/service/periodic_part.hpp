#pragma once

#include "inbox/actors/service/queue_set.hpp"
#include "inbox/actors/service/scheduler_actor.hpp"

namespace inbox::actors {

/// A part of a service that runs recurring statements for its queues, one at a
/// time. It has its own scheduler actor, and so never delays a schedule.
/// Without tasks it starts no actor.
class periodic_part : public service_part {
public:
  /// The arguments outlive this.
  periodic_part(const char* name, const service_context& context,
                const queue_set& queues)
    : name_{name}, context_{context}, queues_{queues} {}

  expected<void> check() final;
  expected<void> start() final;
  void drain() final;

protected:
  /// @returns when it is due next.
  using task = std::function<time_point(connection&)>;

  /// Calls `add` for each task. No I/O.
  virtual expected<void>
  add_tasks(const queue_set& queues, const service_settings& settings) = 0;
  /// The task is due at the start, on a connection of the queue's pool.
  void add(const subscription& queue, task run);

private:
  const char* name_;
  const service_context& context_;
  const queue_set& queues_;
  std::vector<timed_schedule> tasks_;
  std::vector<const subscription*> task_queues_; ///< by task
  guarded_handle<scheduler_actor> actor_;
};

} // namespace inbox::actors
