#include "inbox/actors/schedule/scheduler.hpp"

#include <set>

namespace inbox::actors {

void scheduler::add(std::string_view times, expected<outgoing> message,
                    schedule_settings settings) {
  if (message && settings.name.empty())
    settings.name = message->name;
  const auto parsed = message.and_then(
    [times](const outgoing&) { return cron_expression::parse(times); });
  if (parsed)
    declared_.push_back({.settings = std::move(settings),
                         .times = *parsed,
                         .message = std::move(*message)});
  else if (!invalid_)
    invalid_ = in_schedule(settings.name, parsed.error());
}

expected<void> scheduler::check() {
  if (invalid_)
    return std::unexpected(*invalid_);
  cursors_.clear();
  std::set<std::string_view> names;
  for (const auto& schedule : declared_) {
    const auto& name = schedule.settings.name;
    if (!names.insert(name).second)
      return refuse(errc::invalid_setting,
                    "two schedules are called \"" + name
                      + "\"; rename one with schedule_settings::name");
    if (auto prepared = prepare(schedule); !prepared)
      return std::unexpected(in_schedule(name, prepared.error()));
  }
  return {};
}

expected<void> scheduler::prepare(const declared_schedule& schedule) {
  return queue_for(schedule.message.name).and_then([&](subscription queue) {
    cursors_.push_back(std::make_shared<const schedule_cursor>(
      schedule, std::move(queue), queues_.writer()));
    return cursors_.back()->check();
  });
}

expected<subscription> scheduler::queue_for(const std::string& name) const {
  if (router_.broker())
    return refuse(errc::declaration,
                  "a broker stores no jobs; put the schedule in a service with "
                  "a database, and publish the message from its handler");
  if (const auto* table = router_.table_for(name))
    return subscription{.name = name, .description = *table, .settings = {}};
  if (router_.has_route(name))
    return refuse(
      errc::declaration,
      "the name \"" + name
        + "\" is routed to a function, but a schedule adds jobs to tables; "
          "schedule a job whose handler publishes the message");
  if (const auto served = queues_.declared().find(name))
    return **served;
  return refuse(errc::no_route, "the service serves no queue \"" + name
                                  + "\", and that name is not routed to a "
                                    "table; name the queue that gets the jobs");
}

expected<void> scheduler::start() {
  if (cursors_.empty())
    return {};
  scheduler_settings settings{.schedules = {},
                              .times = times_,
                              .clock = context_.settings.clock,
                              .log = context_.settings.log};
  std::vector<schedule_snapshot> times;
  for (const auto& cursor : cursors_) {
    const auto run =
      [cursor, has_started = std::make_shared<bool>()](connection& database) {
        auto next = *has_started ? cursor->enqueue_due(database)
                                 : cursor->start(database);
        *has_started |= next.has_value();
        return next;
      };
    const auto pool = queues_.pool_of(cursor->queue());
    auto next = queues_.was_reachable(cursor->queue())
                  ? context_.when_reachable([&] { return pool->run(run); })
                  : context_.settings.clock();
    if (!next && next.error().code() == errc::busy) // The actor tries again.
      next = context_.settings.clock();
    if (!next)
      return std::unexpected(next.error());
    settings.schedules.push_back(
      {.next = *next, .run = run, .pool = pool->actor()});
    times.push_back({.name = cursor->name(), .next = *next});
  }
  times_->set(std::move(times));
  actor_.reset(spawn_scheduler(context_.system, std::move(settings)));
  monitor_actor(actor_.get(), "scheduler", context_.on_death);
  return {};
}

void scheduler::drain() {
  stop_actor(actor_.get());
  actor_.reset();
}

} // namespace inbox::actors
