// How a queue set opens its pools and checks its tables.

#include "inbox/actors/service/queue_set.hpp"
#include "inbox/actors/service/startup.hpp"
#include "inbox/actors/workflow/workflow_calls.hpp"
#include "inbox/store/control/limit_scope.hpp"
#include "inbox/store/schema/migrations.hpp"
#include "inbox/store/schema/needed_tables.hpp"

namespace inbox::actors {

namespace {

expected<void> check_queue_needs(connection& database, const dialect& sql,
                                 const subscription& queue) {
  if (auto met = store::check_needed_tables({database, sql, queue}); !met)
    return std::unexpected(std::move(met).error().in_subscription(queue.name));
  return queue.runs_workflows ? expected<void>{}
                              : check_has_no_actors(database, sql, queue);
}

} // namespace

expected<void> queue_set::connect() {
  const auto& assumed = source().speaks();
  auto prepared = declared_.build().and_then([this](auto built) {
    statements_ = std::move(built);
    return check_channels(declared_.source(), statements_);
  });
  if (!prepared)
    return prepared;
  const auto& settings = context_.settings;
  const auto watches = std::make_shared<pool_watches>(*declared_.source().to,
                                                      settings.log);
  pools_->open(context_.system,
               {.database = *declared_.source().to,
                .book = {.size = declared_.pool_size()
                                 - (declared_.spares_listener() ? 1 : 0),
                         .one_writer = source().has_one_writer(),
                         .needed = 1 + std::max(declared_.holders(), 1U)},
                .clock = settings.clock,
                .log = settings.log,
                .on_death = context_.on_death,
                .watches = watches});
  const auto check_tables = [&] {
    return pools_->split(source(), declared_.subscriptions()).and_then([&] {
      return pool().run(
        [&](connection& database) {
          return examine(database, assumed, *watches);
        },
        60s);
    });
  };
  return context_.when_reachable(check_tables)
    .and_then([this] { return open_limits(); })
    .transform_error([this](failure why) {
      disconnect();
      return why;
    });
}

void queue_set::disconnect() {
  limits_.clear();
  pools_->close();
}

/// @param assumed the dialect that the statements were built for. A server may
///        turn out to be another product of its family than the URL says.
expected<void> queue_set::examine(connection& database, const dialect& assumed,
                                  pool_watches& watches) {
  const auto& actual = source().speaks();
  if (&actual != &assumed) {
    auto rebuilt = declared_.build();
    if (!rebuilt)
      return std::unexpected(rebuilt.error());
    statements_ = std::move(*rebuilt);
  }
  for (const auto& declared : declared_.all())
    if (auto current = check_standard_version(database, source(),
                                              declared.queue.description);
        !current)
      return current;
  for (const auto& declared : declared_.all())
    if (was_reachable(declared.queue))
      if (auto met = check_queue_needs(database, actual, declared.queue); !met)
        return met;
  return check_on(database, actual, watches, statements_,
                  context_.settings.clock,
                  std::bind_front(&queue_set::was_reachable, this))
    .transform([this](start_report report) {
      notes_ = std::move(report.notes);
      const std::lock_guard lock{mutex_};
      clock_skew_ = report.clock_skew;
    });
}

expected<void> queue_set::open_limits() {
  for (const auto& declared : declared_.all()) {
    auto& limits = limits_.emplace_back();
    if (!key_limits::are_set(declared.queue.settings))
      continue;
    const auto find_scope = [&](connection& database) {
      return find_limit_scope(database, *declared_.source().to,
                              declared.queue.description.name());
    };
    const auto scope = context_.when_reachable(
      [&] { return pool().run(find_scope); });
    if (!scope)
      return std::unexpected(scope.error());
    const auto opened = context_.when_reachable([&] {
      limits = std::make_shared<key_limits>(
        declared.queue, *scope, pool_of(declared.queue), context_.settings.log);
      return limits->open(context_.system, context_.on_death);
    });
    if (!opened)
      return std::unexpected(
        failure{opened.error().code(),
                "most_at_once cannot be enforced: " + opened.error().message()}
          .in_subscription(declared.queue.name));
  }
  return {};
}

} // namespace inbox::actors
