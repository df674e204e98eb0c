#include "inbox/actors/schedule/schedule_cursor.hpp"

#include "inbox/schedule/due_slots.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/values/fault_point.hpp"
#include "inbox/values/in_words.hpp"

namespace inbox::actors {

namespace {

/// Otherwise a clock that was wrong once would silence the schedule until the
/// time that it showed.
expected<void> check_clock(time_point last_slot, time_point now) {
  if (last_slot - now <= 1h)
    return {};
  return refuse(errc::clock_skew,
                "its last slot, " + to_rfc3339(last_slot) + ", is "
                  + in_words(last_slot - now)
                  + " ahead of this host's clock; set the clock, or delete the "
                    "schedule's row in inbox_control");
}

new_row scheduled_job(const declared_schedule& schedule) {
  auto job = job_for_message(schedule.message);
  job.on_duplicate = schedule.settings.on_duplicate;
  job.longest_wait = schedule.settings.longest_wait;
  job.expires = schedule.settings.expires;
  job.group = schedule.settings.group;
  return job;
}

} // namespace

failure in_schedule(const std::string& name, const failure& why) {
  return {why.code(), "the schedule \"" + name + "\": " + why.to_string()};
}

expected<void> check_schedule(connection& database, const dialect& sql,
                              const declared_schedule& schedule,
                              const subscription& queue) {
  const auto now = host_now();
  const slot_line cursor{sql, queue, schedule.settings.name, schedule.times};
  row_values unused;
  return put_values(queue, scheduled_job(schedule), now, unused)
    .and_then([&] { return cursor.read(database); })
    .and_then([now](const std::optional<slot_line::last>& previous) {
      return check_clock(previous ? previous->slot : now, now);
    });
}

expected<void> schedule_cursor::check() const {
  const auto now = writer_->now();
  row_values unused;
  return put_values(queue_, job_for_slot(now), now, unused);
}

slot_line schedule_cursor::stored() const {
  return {writer_->sql(), queue_, name(), schedule_.times};
}

expected<time_point> schedule_cursor::start(connection& database) const {
  if (auto started = stored().start(database, writer_->now()); !started)
    return std::unexpected(in_schedule(name(), started.error()));
  return enqueue_due(database);
}

expected<time_point> schedule_cursor::enqueue_due(connection& database) const {
  // Schedules run one at a time. This is long enough for another process to
  // take the same slot.
  const store::lock_wait_limit limit{database, 250ms};
  return advance(database).transform_error(
    [this](const failure& why) { return in_schedule(name(), why); });
}

expected<time_point> schedule_cursor::advance(connection& database) const {
  const auto cursor = stored();
  while (true) {
    const auto now = writer_->now();
    const auto previous = cursor.begin(database, now);
    if (!previous)
      return std::unexpected(previous.error());
    if (auto plausible = check_clock(previous->slot, now); !plausible)
      return std::unexpected(std::move(plausible.error()));
    const auto slots = due_slots(schedule_.times, previous->slot, now,
                                 schedule_.settings.missed);
    if (slots.empty())
      return schedule_.times.next(now);
    // Another process may take only some of them, so check again afterwards.
    if (auto taken = take_slots(database, cursor, *previous, slots); !taken)
      return std::unexpected(std::move(taken.error()));
  }
}

/// The cursor moves in the transaction that inserts the jobs. So a slot either
/// has its job or is still due, and only one process takes it.
expected<void>
schedule_cursor::take_slots(connection& database, const slot_line& cursor,
                            const slot_line::last& previous,
                            const std::vector<time_point>& slots) const {
  std::vector<new_row> jobs;
  for (const auto slot : slots)
    jobs.push_back(job_for_slot(slot));
  bool lost_race = false;
  const auto move_cursor = [&](connection& transaction) {
    return cursor.take(transaction, slots.back(), previous)
      .and_then([&](bool taken) -> expected<void> {
        fault_point("slot");
        lost_race = !taken;
        if (lost_race)
          return refuse(errc::conflict, "another process has the slot");
        return {};
      });
  };
  const auto added = writer_->write_on(
    database, queue_, rows_of(queue_, jobs, writer_->now()), move_cursor);
  if (added || lost_race)
    return {};
  return std::unexpected(added.error());
}

new_row schedule_cursor::job_for_slot(time_point slot) const {
  auto job = scheduled_job(schedule_);
  if (queue_.description.has(column_role::headers))
    job.headers.insert_or_assign(std::string{slot_header}, to_rfc3339(slot));
  return job;
}

} // namespace inbox::actors
