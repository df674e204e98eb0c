#include "inbox/actors/body.hpp"

#include <algorithm>
#include <ranges>

#include "inbox/actors/service/follow_up_routes.hpp"

namespace inbox {

namespace {

actors::service_context make_context(caf::actor_system& system,
                                     const actors::log_queue& log,
                                     service_settings settings) {
  settings.log = log.wrap(std::move(settings.log));
  if (!settings.clock)
    settings.clock = host_now;
  settings.drain_grace = std::min(settings.drain_grace, max_delay);
  settings.control_interval = std::min(settings.control_interval, max_delay);
  auto end = std::make_shared<service_end>(settings.drain_grace);
  auto on_death = [end, log = settings.log](const failure& why) {
    log({log_level::error, why.to_string(), {}});
    end->abort(why);
  };
  return {system, std::move(settings), std::move(end), std::move(on_death)};
}

} // namespace

service::body::body(pool source, service_settings settings)
  : context{make_context(system.get(), log, std::move(settings))},
    queues{context, source},
    router{source.to.value_or(nullptr), queues.requests()},
    scheduler{context, queues, router},
    pruner{"pruner", actors::plan_pruning, context, queues},
    waker{"actor waker", actors::plan_actor_searches, context, queues},
    ingests{context, queues},
    heartbeat{context, queues, [this] { return scheduler.snapshot(); }} {
  queues.publish_to(router.as_publisher());
}

void service::body::use(const std::shared_ptr<actors::outbox_core>& records) {
  if (std::ranges::count(outboxes, records, &actors::outbox_part::core) == 0)
    outboxes.push_back(std::make_unique<actors::outbox_part>(
      records, context, log, queues.declared(), router));
}

/// In the order of their start. Each one needs those before it: messages are
/// recorded, handlers publish, and a resent or scheduled message is handled.
std::vector<actors::service_part*> service::body::parts() {
  std::vector<actors::service_part*> all;
  for (const auto& outbox : outboxes)
    all.push_back(outbox.get());
  all.insert(all.end(), {&router, &queues});
  for (const auto& outbox : outboxes)
    all.push_back(&outbox->resending());
  all.insert(all.end(), {&scheduler, &pruner, &waker, &ingests, &heartbeat});
  return all;
}

expected<void> service::body::start() {
  if (has_started_)
    return refuse(errc::invalid_setting,
                  "the service was already started; create another service for "
                  "these queues");
  auto started = call_hooks(stage::starting)
                   .and_then([this] { return start_parts(); })
                   .and_then([this] { return call_hooks(stage::started); });
  if (!started)
    (void)stop(); // The error of the start is the one to report.
  log.flush();
  return started;
}

expected<void> service::body::start_parts() {
  queues.declare_signal_routers();
  // First, because the other parts' checks assume a valid database.
  auto done = queues.check();
  for (auto* part : parts())
    done = done.and_then([part] { return part->check(); });
  done = done.and_then([this] { return check_connection_limit(); })
           .and_then([this] { return queues.connect(); });
  // Only now are the distributed schemas known, which have their own pools.
  done = done.and_then([this] {
    auto fits = check_connection_limit();
    if (!fits)
      queues.disconnect();
    return fits;
  });
  has_started_ = done.has_value(); // until here a start may be tried again
  if (done) {
    queues.requests()->open(context.system, context.on_death,
                            actors::write_budget::unlimited());
    actors::route_follow_ups(queues.declared(), router);
  }
  for (auto* part : parts())
    done = done.and_then([part] { return part->start(); });
  return done;
}

expected<void> service::body::stop() {
  if (has_started_ && !std::exchange(has_stopped_, true)) {
    stop_parts();
    log.flush();
  }
  if (auto why = context.end->stopped_by())
    return std::unexpected(std::move(*why));
  return {};
}

void service::body::finish_handlers() {
  if (std::exchange(has_drained_, true))
    return;
  const auto all = parts();
  context.end->drain(false);
  for (auto* part : all | std::views::reverse)
    part->drain();
  call_hooks_and_log(stage::stopping);
  if (!context.end->wait_for_queues())
    context.settings.log(
      {log_level::warning,
       "some outcomes were not saved in time; their jobs return when the lease "
       "expires or the transaction rolls back",
       {}});
  context.end->forget();
}

void service::body::stop_parts() {
  finish_handlers();
  queues.requests()->close();
  const auto all = parts();
  for (auto* part : all | std::views::reverse)
    part->stop();
  call_hooks_and_log(stage::stopped);
}

expected<void> service::body::check_connection_limit() {
  std::uint64_t total = 0;
  std::string listed;
  for (const auto* part : parts())
    for (const auto& [count, purpose] : part->connections()) {
      total += count;
      listed += (listed.empty() ? "" : ", ") + std::to_string(count) + " "
                + purpose;
    }
  const auto& limit = queues.declared().source().connection_limit;
  if (!limit || total <= *limit)
    return {};
  return refuse(errc::invalid_setting,
                "the service would open " + std::to_string(total)
                  + " connections (" + listed + "), and connection_limit is "
                  + std::to_string(*limit)
                  + "; use fewer connections or raise the limit");
}

expected<void> service::body::call_hooks(stage now) const {
  for (const auto& [when, call] : hooks_)
    if (when == now)
      try {
        if (auto done = call(); !done)
          return done;
      } catch (...) {
        return std::unexpected(detail::exception_failure(
          errc::handler_failed, "a lifecycle callback threw: "));
      }
  return {};
}

void service::body::call_hooks_and_log(stage now) const {
  if (const auto done = call_hooks(now); !done)
    context.settings.log({log_level::error, done.error().to_string(), {}});
}

} // namespace inbox
