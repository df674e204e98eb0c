#pragma once

#include "inbox/actors/writer/job_writer.hpp"
#include "inbox/schedule/cron_expression.hpp"
#include "inbox/schedule/schedule.hpp"
#include "inbox/store/slot_line.hpp"

namespace inbox::actors {

/// A schedule as the user declared it.
struct declared_schedule {
  schedule_settings settings;
  cron_expression times;
  outgoing message;
};

/// Puts the schedule's name in front of a failure.
failure in_schedule(const std::string& name, const failure& why);

/// Enqueues one job for each slot of a schedule. The last slot that any process
/// has taken is kept in the control table. Immutable.
class schedule_cursor {
public:
  schedule_cursor(declared_schedule schedule, subscription queue,
                  std::shared_ptr<const job_writer> writer)
    : schedule_{std::move(schedule)},
      queue_{std::move(queue)},
      writer_{std::move(writer)} {}

  const std::string& name() const noexcept { return schedule_.settings.name; }
  const subscription& queue() const noexcept { return queue_; }

  /// Whether the queue's table can hold the schedule's jobs. No I/O.
  expected<void> check() const;

  /// The first `enqueue_due` of a process. It skips past slots if the
  /// expression has changed since the schedule last ran.
  expected<time_point> start(connection& database) const;

  /// Enqueues the jobs of slots that are due, unless another process has.
  /// @returns the time of the next slot.
  expected<time_point> enqueue_due(connection& database) const;

private:
  slot_line stored() const;
  expected<time_point> advance(connection& database) const;
  expected<void> take_slots(connection& database, const slot_line& cursor,
                            const slot_line::last& previous,
                            const std::vector<time_point>& slots) const;
  new_row job_for_slot(time_point slot) const;

  declared_schedule schedule_;
  subscription queue_;
  std::shared_ptr<const job_writer> writer_;
};

/// Checks a schedule's job and stored position as a start does, without
/// writing.
expected<void> check_schedule(connection& database, const dialect& sql,
                              const declared_schedule& schedule,
                              const subscription& queue);

} // namespace inbox::actors
