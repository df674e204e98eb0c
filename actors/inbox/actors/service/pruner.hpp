#pragma once

#include "inbox/actors/service/queue_set.hpp"
#include "inbox/actors/service/scheduler_actor.hpp"

namespace inbox::actors {

/// The part of a service that deletes finished jobs older than `keep_finished`,
/// old replies and the rates of idle keys. With none of them it starts no
/// actor.
class pruner final : public service_part {
public:
  /// The arguments outlive this.
  pruner(const service_context& context, const queue_set& queues)
    : context_{context}, queues_{queues} {}

  expected<void> check() override;
  expected<void> start() override;
  void drain() override;

private:
  const service_context& context_;
  const queue_set& queues_;
  std::vector<timed_schedule> tasks_;
  std::vector<const subscription*> task_queues_; ///< by task
  guarded_handle<scheduler_actor> actor_;
};

} // namespace inbox::actors
