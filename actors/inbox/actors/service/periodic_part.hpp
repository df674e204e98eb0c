#pragma once

#include "inbox/actors/service/queue_set.hpp"
#include "inbox/actors/service/scheduler_actor.hpp"

namespace inbox::actors {

/// A part of a service that runs recurring statements for its queues, one at a
/// time. It has its own scheduler actor, and so never delays a schedule.
/// Without tasks it starts no actor.
class periodic_part final : public service_part {
public:
  /// @returns when it is due next.
  using task = std::function<time_point(connection&)>;
  /// Calls `add` for each task. No I/O.
  using planner = expected<void>(periodic_part& part, const queue_set& queues,
                                 const service_settings& settings);

  /// The arguments outlive this.
  periodic_part(const char* name, planner* plan, const service_context& context,
                const queue_set& queues)
    : name_{name}, plan_{plan}, context_{context}, queues_{queues} {}

  /// The task is due at the start, on a connection of the queue's pool.
  void add(const subscription& queue, task run);

  expected<void> check() override;
  expected<void> start() override;
  void drain() override;

private:
  const char* name_;
  planner* plan_;
  const service_context& context_;
  const queue_set& queues_;
  std::vector<timed_schedule> tasks_;
  std::vector<const subscription*> task_queues_; ///< by task
  guarded_handle<scheduler_actor> actor_;
};

/// Deletes finished jobs older than `keep_finished`, old replies and the rates
/// of idle keys.
[[nodiscard]] expected<void> plan_pruning(periodic_part& part,
                                          const queue_set& queues,
                                          const service_settings& settings);

/// Delivers mail without a router, and finds the typed actors which no claim
/// would take: those that other code could not serve, and new ones behind busy
/// ones.
[[nodiscard]] expected<void>
plan_actor_searches(periodic_part& part, const queue_set& queues,
                    const service_settings& settings);

} // namespace inbox::actors
