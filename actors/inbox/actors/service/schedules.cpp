#include <algorithm>

#include "inbox/actors/service/body.hpp"
#include "inbox/admin/slot_line.hpp"
#include "inbox/schedule/due_slots.hpp"
#include "inbox/values/fault_point.hpp"
#include "inbox/values/in_words.hpp"

namespace inbox {

namespace {

failure of_schedule(const std::string& name, const failure& why) {
  return {why.code(), "the schedule \"" + name + "\": " + why.to_string()};
}

new_row slot_row(const outgoing& message, const table& into, time_point slot) {
  new_row row{.payload = message.payload, .headers = message.headers};
  if (into.has(column_role::headers))
    row.headers.insert_or_assign(std::string{slot_header}, to_rfc3339(slot));
  return row;
}

/// Else a clock that was wrong once would keep the schedule silent until then.
expected<void> check_clock(time_point last, time_point now) {
  if (last - now <= 1h)
    return {};
  return refuse(errc::clock_skew,
                "its last slot, " + to_rfc3339(last) + ", is "
                  + in_words(last - now)
                  + " ahead of this host's clock; set the clock, or delete the "
                    "schedule's line in inbox_control");
}

} // namespace

void service::body::schedule(std::string_view when, expected<outgoing> message,
                             schedule_settings how) {
  if (message && how.name.empty())
    how.name = message->name;
  auto made = std::move(message).and_then([&](outgoing m) {
    return cron_expression::parse(when).map([&](const cron_expression& at) {
      return scheduled{how, at, std::move(m)};
    });
  });
  if (!made) {
    if (!refused_)
      refused_ = of_schedule(how.name, made.error());
    return;
  }
  if (schedules_.empty())
    keep_schedules();
  schedules_.push_back(std::move(*made));
}

void service::body::keep_schedules() {
  at(stage::starting, [this] { return check_schedules(); });
  at(stage::started, [this] { return watch_schedules(); });
  at(stage::stopping, [this]() -> expected<void> {
    if (slots_)
      slots_->stop();
    return {};
  });
  at(stage::stopped, [this]() -> expected<void> {
    std::unique_ptr<actors::slot_watch> ended; // destroyed after the lock
    const std::lock_guard lock{mutex_};
    std::swap(ended, slots_);
    return {};
  });
}

expected<void> service::body::check_schedules() {
  for (auto& s : schedules_) {
    const auto& name = s.how.name;
    if (std::ranges::count(schedules_, name,
                           [](const auto& other) { return other.how.name; })
        > 1)
      return refuse(errc::invalid_setting,
                    "two schedules are called \"" + name
                      + "\"; give one another name by schedule_settings::name");
    auto to = queue_of(s.message);
    row_values unused;
    auto fits = to.and_then([&](const subscription& queue) {
      const auto now = settings_.clock();
      return put_values(queue, slot_row(s.message, queue.description, now), now,
                        unused);
    });
    if (!fits)
      return tl::make_unexpected(of_schedule(name, fits.error()));
    s.to = std::move(*to);
  }
  return {};
}

expected<subscription> service::body::queue_of(const outgoing& message) const {
  if (broker())
    return refuse(errc::declaration,
                  "a broker keeps no rows; let a service over a database have "
                  "the schedule, and its handler publish the message");
  const auto* to = routes_.find(message.name);
  if (to && to->queue)
    return subscription{message.name, to->queue->description, {}};
  if (to)
    return refuse(errc::declaration,
                  "the name \"" + message.name
                    + "\" leads to a function, and a schedule adds rows to "
                      "tables; let it add them to a queue whose handler "
                      "publishes the message");
  if (const auto served = find(message.name))
    return **served;
  return refuse(errc::no_route,
                "the service serves no queue \"" + message.name
                  + "\", and no route leads that name into a table; name the "
                    "queue that gets the rows");
}

expected<void> service::body::watch_schedules() {
  std::vector<actors::slot_watch::schedule> all;
  for (const auto& s : schedules_)
    all.push_back({s.how.name, [this, &s] {
                     return run_schedule(s).map_error([&s](const failure& why) {
                       return of_schedule(s.how.name, why);
                     });
                   }});
  auto slots = std::make_unique<actors::slot_watch>(
    std::move(all), settings_.clock, settings_.log);
  return slots->begin().map([&] {
    const std::lock_guard lock{mutex_};
    slots_ = std::move(slots);
  });
}

expected<time_point> service::body::run_schedule(const scheduled& one) {
  const slot_line line{(*over_.to)->speaks(), one.to->description.name(),
                       one.how.name};
  while (true) {
    const auto now = settings_.clock();
    const auto since = ask([&](connection& on) { return line.begin(on, now); });
    if (!since)
      return tl::make_unexpected(since.error());
    if (auto good = check_clock(since->slot, now); !good)
      return tl::make_unexpected(std::move(good.error()));
    const auto due = due_slots(one.when, since->slot, now, one.how.missed);
    if (due.empty())
      return one.when.next(now);
    // Another process may have taken some of them alone, so look again.
    if (auto taken = take_slots(one, line, *since, due); !taken)
      return tl::make_unexpected(std::move(taken.error()));
  }
}

/// The line changes with the rows, so that a slot has its row or is still to be
/// taken, and only one process takes it.
expected<void> service::body::take_slots(const scheduled& one,
                                         const slot_line& line,
                                         const slot_line::last& since,
                                         const std::vector<time_point>& due) {
  const auto& to = *one.to;
  std::vector<new_row> rows;
  for (const auto slot : due)
    rows.push_back(slot_row(one.message, to.description, slot));
  bool is_ours = true;
  const auto take = [&](connection& on) {
    return line.take(on, due.back(), since)
      .and_then([&](bool taken) -> expected<void> {
        fault_point("slot");
        is_ours = taken;
        if (taken)
          return {};
        return refuse(errc::conflict, "another process has the slot");
      });
  };
  const auto added = write(to, to.description,
                           rows_of(to, rows, settings_.clock()), take);
  if (added || !is_ours)
    return {};
  return tl::make_unexpected(added.error());
}

} // namespace inbox
