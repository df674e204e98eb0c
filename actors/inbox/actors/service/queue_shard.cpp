#include "inbox/actors/service/queue_shard.hpp"

#include <ranges>

#include "inbox/actors/notify/handle_signal.hpp"
#include "inbox/commit/job_channel.hpp"
#include "inbox/store/claims/shared_probe.hpp"

namespace inbox::actors {

namespace {

bool serves(const subscription& queue, const added_rows& rows) {
  return queue.description.name() == rows.to
         && (!queue.description.has(column_role::group)
             || rows.groups.contains("")
             || rows.groups.contains(queue.group()));
}

} // namespace

expected<void>
check_channels(const pool& source,
               const std::vector<shared_statements>& statements) {
  for (const auto& queue : statements)
    if (auto channel = (*source.to)->speaks().channel(queue->description());
        !channel && source.notifies_always())
      return std::unexpected(
        std::move(channel.error()).in_subscription(queue->of().name));
  return {};
}

expected<void> queue_shard::attach() {
  wake_on_added_jobs();
  for (const auto& queue : queues)
    serve_local_callers(*queue);
  start_control();
  return subscribe_to_broker();
}

void queue_shard::wake_on_added_jobs() {
  std::vector<std::pair<shared_statements, waker>> wakers;
  for (const auto& queue : queues)
    wakers.emplace_back(queue->statements(), queue->notified());
  const auto on_added = [wakers](const added_rows& rows) {
    for (const auto& [statements, wake] : wakers)
      if (serves(statements->of(), rows))
        wake(duration::zero());
  };
  subscriptions_.push_back(context_.added->listen(on_added));
  subscriptions_.push_back(added_by_handles()->listen(on_added));
}

void queue_shard::serve_local_callers(const queue_runtime& running) {
  const auto& queue = running.of();
  if (!queue.runs_workflows || !queue.channel)
    return;
  subscriptions_.push_back(std::make_shared<local_server>(
    queue.name, [line = running.requests(), source = source_.to->get(),
                 served = running.statements()](const local_offer& offer) {
      if (line && !offer.is_taken && offer.source == source
          && offer.queue.group() == served->of().group()
          && offer.queue.description.name() == served->description().name())
        offer.is_taken = line->offer(offer.requests);
    }));
  queue.channel->on_replies([source = source_.to->get(), name = queue.name,
                             jobs = queue.description.name()](
                              std::span<const store::stored_reply> replies) {
    local_replies::report(name,
                          {.source = source, .jobs = jobs, .replies = replies});
  });
}

void queue_shard::start_control() {
  const auto& service = context_.settings;
  control_settings settings{.database = *source_.to,
                            .queues = {},
                            .pool = pool->actor(),
                            .interval = service.control_interval,
                            .log = service.log,
                            .starts_paused = !was_reachable
                                             && service.control_interval > 0s};
  for (const auto& queue : queues)
    settings.queues.push_back(queue->controlled());
  auto control = spawn_control(context_.system, std::move(settings));
  monitor_actor(control, "control", context_.on_death);
  control_.reset(std::move(control));
  if (service.control_interval == duration::zero())
    return;
  if (was_reachable)
    refresh_controls();
  else
    control_.send(read_controls{});
}

/// A read that fails changes nothing, and the next poll tries again.
void queue_shard::refresh_controls() const {
  pending_reply<void> pending;
  control_.send(read_controls{pending.make_reply()});
  (void)pending.wait(30s);
}

expected<void> queue_shard::subscribe_to_broker() {
  const auto& broker = **source_.to;
  if (!broker.messages())
    return {};
  const auto statements = queues
                          | std::views::transform(&queue_runtime::statements)
                          | std::ranges::to<std::vector>();
  return broker
    .subscribe(statements,
               [added = context_.added,
                table = broker.messages()->name()](const std::string& name) {
                 added->notify({.to = table, .groups = {name}});
               })
    .transform([this](std::shared_ptr<void> made) {
      subscriptions_.push_back(std::move(made));
    });
}

/// A queue that is set to poll often keeps its own polls, because a probe
/// would only delay its claims.
void queue_shard::start_lookouts() {
  std::map<std::string, std::vector<polled_queue>> tables;
  for (const auto* queue : queues) {
    auto polled = queue->polled();
    const auto& of = queue->of();
    if (!polled
        || (!source_.notifies_always() && !of.polls_adaptively()
            && of.poll_interval() < context_.settings.control_interval))
      continue;
    auto& of_table = tables[of.description.name().qualified()];
    if (of_table.size() == store::shared_probe::max_queues)
      start_lookout(std::exchange(of_table, {}));
    of_table.push_back(std::move(*polled));
  }
  for (auto& [name, of_table] : tables)
    start_lookout(std::move(of_table));
}

void queue_shard::start_lookout(std::vector<polled_queue> polled) {
  std::vector<shared_statements> adaptive;
  for (const auto& queue : polled)
    if (queue.statements->of().polls_adaptively())
      adaptive.push_back(queue.statements);
  const auto actor = spawn_lookout(context_.system,
                                   {.database = *source_.to,
                                    .pool = pool->actor(),
                                    .clock = context_.settings.clock,
                                    .queues = std::move(polled)});
  monitor_actor(actor, "lookout", context_.on_death);
  lookouts_.push_back(actor);
  if (adaptive.empty())
    return;
  // The first probe comes a millisecond later in any case.
  subscriptions_.push_back(expected_jobs().listen(
    [actor, adaptive, last = instant{}](const added_rows& rows) mutable {
      const auto now = instant::clock::now();
      const auto is_for = [&rows](const shared_statements& queue) {
        return serves(queue->of(), rows);
      };
      if (now - last < 1ms || std::ranges::none_of(adaptive, is_for))
        return;
      last = now;
      tell_anonymously(actor, wake{});
    }));
}

void queue_shard::listen(const store::notifier& sender) {
  listener_settings settings;
  settings.database = *source_.to;
  settings.on_death = context_.on_death;
  settings.own = sender.own();
  if (source_.notifies_always())
    settings.log = context_.settings.log;
  for (const auto* queue : queues) {
    const auto& of = queue->of();
    const auto channel = (*source_.to)->speaks().channel(of.description);
    if (!channel || (!source_.notifies_always() && !of.polls_adaptively()))
      continue;
    const bool has_groups = of.description.has(column_role::group);
    settings.channels.add(*channel, has_groups ? std::optional{of.group()}
                                               : std::nullopt);
    settings.queues.push_back(queue->notified());
  }
  if (settings.queues.empty())
    return;
  const std::lock_guard lock{mutex_};
  listener_ = std::make_unique<listener>(context_.system, std::move(settings));
}

bool queue_shard::is_listening() const {
  const std::lock_guard lock{mutex_};
  return listener_ && listener_->is_connected();
}

void queue_shard::stop() {
  subscriptions_.clear();
  stop_actor(control_.get());
  control_.reset();
  for (const auto& actor : std::exchange(lookouts_, {}))
    stop_actor(actor);
  // Destroyed after the lock is released: it waits for its connection to close.
  std::unique_ptr<listener> stopped;
  const std::lock_guard lock{mutex_};
  std::swap(stopped, listener_);
}

} // namespace inbox::actors
