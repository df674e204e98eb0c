#include "inbox/actors/service/periodic_part.hpp"

namespace inbox::actors {

expected<void> periodic_part::check() {
  tasks_.clear();
  task_queues_.clear();
  return plan_(*this, queues_, context_.settings);
}

void periodic_part::add(const subscription& queue, task run) {
  task_queues_.push_back(&queue);
  tasks_.push_back({.next = context_.settings.clock(), .run = std::move(run)});
}

expected<void> periodic_part::start() {
  if (tasks_.empty())
    return {};
  for (std::size_t i = 0; i < tasks_.size(); ++i)
    tasks_[i].pool = queues_.pool_of(*task_queues_[i])->actor();
  // The actor would only log that it got no connection, as the pool does.
  const auto no_log = [](const log_entry&) {};
  actor_.reset(spawn_scheduler(context_.system,
                               {.schedules = std::move(tasks_),
                                .times = std::make_shared<schedule_times>(),
                                .clock = context_.settings.clock,
                                .log = no_log}));
  monitor_actor(actor_.get(), name_, context_.on_death);
  return {};
}

void periodic_part::drain() {
  stop_actor(actor_.get());
  actor_.reset();
}

} // namespace inbox::actors
