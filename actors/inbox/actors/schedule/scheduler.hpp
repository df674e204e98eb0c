#pragma once

#include "inbox/actors/schedule/schedule_cursor.hpp"
#include "inbox/actors/service/queue_set.hpp"
#include "inbox/actors/service/router.hpp"
#include "inbox/actors/service/scheduler_actor.hpp"

namespace inbox::actors {

/// The part of a service that enqueues jobs at set times.
class scheduler final : public service_part {
public:
  /// The arguments outlive this.
  scheduler(const service_context& context, const queue_set& queues,
            const router& routes)
    : context_{context}, queues_{queues}, router_{routes} {}

  /// An invalid schedule is reported by `check`.
  void add(std::string_view times, expected<outgoing> message,
           schedule_settings settings);

  expected<void> check() override;
  /// Makes up for missed slots before it returns.
  expected<void> start() override;
  void drain() override;
  void stop() override { times_->set({}); }

  // Thread-safe.
  void wake() const { actor_.send(check_schedules{}); }
  std::vector<schedule_snapshot> snapshot() const { return times_->get(); }

private:
  expected<void> prepare(const declared_schedule& schedule);
  expected<subscription> queue_for(const std::string& name) const;

  const service_context& context_;
  const queue_set& queues_;
  const router& router_;
  std::vector<declared_schedule> declared_;
  std::optional<failure> invalid_; ///< the first
  std::vector<std::shared_ptr<const schedule_cursor>> cursors_;
  std::shared_ptr<schedule_times> times_ = std::make_shared<schedule_times>();
  guarded_handle<scheduler_actor> actor_;
};

} // namespace inbox::actors
