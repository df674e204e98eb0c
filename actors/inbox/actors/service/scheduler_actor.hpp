#pragma once

// The scheduler actor waits for the next slot of each schedule, and then has a
// connection of the pool enqueue the jobs that are due.

#include <mutex>

#include "inbox/actors/service_snapshot.hpp"
#include "inbox/actors/sessions/session_protocol.hpp"
#include "inbox/values/log.hpp"

namespace inbox::actors {

/// Read the clock now; it may have been set.
struct check_schedules {
  using local = void;
};

/// From a connection: a schedule has run.
struct schedule_ran {
  using local = void;
  std::size_t schedule = 0;
  expected<time_point> next;
};

using scheduler_actor
  = interface<caf::result<void>(check_schedules),
              caf::result<void>(schedule_ran), caf::result<void>(tick)>;

/// When each schedule is due next. Thread-safe.
class schedule_times {
public:
  std::vector<schedule_snapshot> get() const {
    const std::lock_guard lock{mutex_};
    return times_;
  }
  void set(std::vector<schedule_snapshot> times) {
    const std::lock_guard lock{mutex_};
    times_ = std::move(times);
  }
  /// Does nothing for a schedule that is not listed.
  void on_ran(std::size_t schedule, const expected<time_point>& next) {
    const std::lock_guard lock{mutex_};
    if (schedule >= times_.size())
      return;
    times_[schedule].next = next.value_or(times_[schedule].next);
    times_[schedule].is_rejected = !next && !next.error().is_retryable();
  }

private:
  mutable std::mutex mutex_;
  std::vector<schedule_snapshot> times_;
};

/// A schedule as the actor runs it.
struct timed_schedule {
  time_point next;
  /// Enqueues the jobs that are due. @returns the time of the next slot.
  std::function<expected<time_point>(connection&)> run;
  session_pool pool{}; ///< where it runs; must be set
};

struct scheduler_settings {
  std::vector<timed_schedule> schedules;
  std::shared_ptr<schedule_times> times; ///< kept up to date, for snapshots
  clock_source clock;
  log_sink log;
};

/// The schedules of a pool run one at a time. One that fails is tried again
/// every second.
scheduler_actor spawn_scheduler(caf::actor_system& system,
                                scheduler_settings settings);

} // namespace inbox::actors
