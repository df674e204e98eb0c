#include "inbox/actors/service/queue_set.hpp"

#include "inbox/actors/workflow/signal_router.hpp"
#include "inbox/actors/workflow/workflow_calls.hpp"
#include "inbox/checks/idle_workers.hpp"
#include "inbox/durable/actor_type.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::actors {

namespace {

std::function<drain_stage()> drain_stage_of(const subscription& queue,
                                            const handler_target& target) {
  if (!queue.holds_actors)
    return [carries_mail = queue.group() == signals_queue] {
      return carries_mail ? drain_stage::actors : drain_stage::jobs;
    };
  return [handler = std::get<workflow_handler>(target)] {
    return handler.actor_type()->has_blocking_asks()
             ? drain_stage::asking_actors
             : drain_stage::actors;
  };
}

} // namespace

queue_set::queue_set(service_context context, inbox::pool source)
  : context_{std::move(context)},
    declared_{std::move(source)},
    writer_{std::make_shared<job_writer>(
      declared_.source().to.value_or(nullptr), pools_, context_.settings.clock,
      context_.added)} {}

void queue_set::declare_signal_routers() {
  if (!context_.settings.routes_signals || !declared_.source().to)
    return;
  signal_router router{.writer = writer_};
  for (const auto& declared : declared_.all())
    router.served_groups.emplace(declared.queue.group());
  for (const auto& queue : declared_.subscriptions()) {
    const auto& table = queue.description.name();
    const auto routes_table = [&table](const declared_queue& other) {
      return other.queue.group() == signals_queue
             && other.queue.description.name() == table;
    };
    if (!queue.runs_workflows || !is_standard_table(queue.description)
        || std::ranges::any_of(declared_.all(), routes_table))
      continue;
    auto signals = signals_queue_beside(queue, declared_.subscriptions());
    if (signals && declared_.find(signals_queue)) {
      signals->settings.group = signals->name;
      signals->name += "." + table.qualified();
    }
    router.with_connection = [pools = pools_, table,
                              has_one_writer = source().has_one_writer()](
                               const auto& work, const context* step_of) {
      return borrowing_from(pools->of(table), has_one_writer)(work, step_of);
    };
    declared_.add(std::move(signals), batch_handler{.call = router});
  }
}

expected<void> queue_set::start() {
  log_notes();
  const bool listens = declared_.source().notifies_always();
  notifier_ = writer_->start_notifying(
    {.source = declared_.source(),
     .log = context_.settings.log,
     .interval = listens ? context_.settings.announce_interval : 0s,
     .served = statements_});
  for (std::size_t i = 0; i < statements_.size(); ++i)
    spawn_queue(i);
  limits_.clear(); // each queue has its own now
  std::vector<session_pool> pools;
  for (const auto& pool : pools_->all())
    pools.push_back(pool->actor());
  // Closing the connections ends locks and leases that a dead actor has left,
  // also in a program that does not call `stop`.
  context_.end->when_aborted([pools](duration grace) {
    for (const auto& pool : pools)
      tell_anonymously_after(pool, grace, close_pool{});
  });
  expected<void> attached;
  for (auto& shard : shards_)
    attached = attached.and_then([&shard] { return shard.attach(); });
  return begin_claiming(attached).transform([&] {
    for (auto& shard : shards_) {
      shard.start_lookouts();
      if (listens || declared_.spares_listener())
        shard.listen(*notifier_);
    }
  });
}

queue_shard& queue_set::shard_for(const subscription& queue) {
  const auto pool = pool_of(queue);
  const std::lock_guard lock{mutex_};
  const auto found = std::ranges::find(shards_, pool, &queue_shard::pool);
  if (found != shards_.end())
    return *found;
  auto& shard = shards_.emplace_back(context_, declared_.source(), pool);
  shard.was_reachable = was_reachable(queue);
  if (source().shares_commits()) {
    shard.shared_commits = spawn_shared_session(context_.system, pool->actor());
    monitor_actor(shard.shared_commits, "shared commit", context_.on_death);
  }
  return shard;
}

void queue_set::spawn_queue(std::size_t position) {
  auto& shard = shard_for(statements_[position]->of());
  auto queue = std::make_unique<queue_runtime>(
    context_.system, settings_for(position, shard), shard.pool->actor());
  context_.end->add(
    queue->supervised_by(), queue->handlers(),
    queue->of().settings.drain_timeout,
    drain_stage_of(queue->of(), declared_.all()[position].target));
  const std::lock_guard lock{mutex_};
  shard.queues.push_back(queue.get());
  running_.push_back(std::move(queue));
}

/// Only a start that succeeds logs these, so that a refusal stands alone.
void queue_set::log_notes() const {
  const auto& log = context_.settings.log;
  auto notes = pool().counters().notes();
  for (const auto& [schema, why] : pools_->unreachable())
    notes.push_back("the queues of the schema " + schema
                    + " wait until its node responds: " + why.message());
  notes.insert(notes.end(), notes_.begin(), notes_.end());
  for (const auto& note : notes)
    log({.level = log_level::warning,
         .text = note,
         .fields = {{"database", source().description()}}});
  for (const auto& declared : declared_.all())
    if (auto note = find_idle_workers(declared.queue, declared_.source()))
      log({.level = log_level::warning,
           .text = *note,
           .fields = {{"queue", declared.queue.name}}});
}

queue_settings queue_set::settings_for(std::size_t queue,
                                       const queue_shard& shard) const {
  constexpr duration longer_than_a_claim = 20ms;
  const auto& declared = declared_.all()[queue];
  const auto& end = context_.end;
  queue_settings settings;
  settings.database = *declared_.source().to;
  settings.statements = statements_[queue];
  settings.target = declared.target;
  settings.clock = context_.settings.clock;
  settings.log = context_.settings.log;
  settings.grace = context_.settings.drain_grace;
  settings.one_writer = source().has_one_writer();
  if (statements_[queue]->description().is_fifo() || declared_.crowd_the_pool())
    settings.shared = shard.shared_commits;
  if (source().speaks().claims_pass_over_free_rows(
        statements_[queue]->description()))
    settings.second_look = longer_than_a_claim;
  const auto place = end->next_place(); // A relay's queues have places too.
  settings.on_end = [end, place](auto why) {
    end->on_queue_end(place, std::move(why));
  };
  settings.on_stop = [end, place] { end->drain_from(place); };
  settings.is_draining = [end, place] { return end->is_draining(place); };
  settings.on_death = context_.on_death;
  settings.publishes = publisher_;
  settings.connections = shard.pool;
  settings.layers = declared_.layers();
  settings.wrappers = declared.wrappers;
  settings.limits = limits_[queue];
  settings.trace = context_.settings.trace;
  settings.on_added =
    [added = context_.added,
     notifier = std::weak_ptr{notifier_}](const added_rows& rows) {
      added->notify(rows);
      if (const auto sender = notifier.lock())
        sender->notify_later(rows);
    };
  return settings;
}

/// A queue only ends after it has begun, so all begin even after a failure.
expected<void> queue_set::begin_claiming(expected<void> ready) {
  for (const auto& queue : running_)
    if (auto why = queue->trouble(); why && ready)
      ready = std::unexpected(
        std::move(*why).in_subscription(queue->of().name));
  if (!ready)
    context_.end->drain(true);
  for (const auto& queue : running_)
    queue->begin();
  return ready;
}

void queue_set::stop() {
  for (const auto& queue : running_)
    queue->finish_after();
  for (auto& shard : shards_)
    shard.stop();
  writer_->finish_notifying();
  // First the pool: round trips that still run call into the queues.
  disconnect();
  auto metrics = snapshot().queues;
  std::vector<std::unique_ptr<queue_runtime>> stopped; // outlives the lock
  const std::lock_guard lock{mutex_};
  final_metrics_ = std::move(metrics);
  std::swap(stopped, running_);
  for (auto& shard : shards_) {
    shard.queues.clear();
    shard.shared_commits = nullptr;
  }
}

pool_source queue_set::pool_for_monitoring() const {
  if (!declared_.source().connection_limit)
    return {};
  return [pool = pools_->main()] { return pool; };
}

void queue_set::refresh_controls(const subscription& queue) const {
  std::unique_lock lock{mutex_};
  const auto shard = std::ranges::find(shards_, pool_of(queue),
                                       &queue_shard::pool);
  if (shard == shards_.end())
    return;
  lock.unlock();
  shard->refresh_controls();
}

void queue_set::wake(std::string_view queue) const {
  const std::lock_guard lock{mutex_};
  for (std::size_t i = 0; i < running_.size(); ++i)
    if (queue.empty() || running_[i]->of().name == queue
        || declared_.as_served()[i].name == queue)
      running_[i]->wake();
}

service_snapshot queue_set::snapshot() const {
  service_snapshot now;
  for (const auto& pool : pools_->all()) {
    now.sessions_open += pool->counters().open;
    now.sessions_busy += pool->counters().busy;
    now.sessions_lost += pool->counters().lost;
  }
  now.has_failed = context_.end->stopped_by().has_value();
  const bool is_draining = context_.end->is_draining();
  const std::lock_guard lock{mutex_};
  now.queues = final_metrics_;
  for (std::size_t i = 0; i < running_.size(); ++i)
    now.queues.emplace_back(running_[i]->snapshot()).name
      = declared_.as_served()[i].name;
  now.clock_skew = clock_skew_;
  now.listener_connected = std::ranges::any_of(shards_,
                                               &queue_shard::is_listening);
  // A dead node affects every process, and must not take all out of service.
  now.is_ready = !is_draining
                 && std::ranges::any_of(shards_, &queue_shard::is_ready)
                 && std::ranges::all_of(now.queues, [](const auto& queue) {
                      return queue.handler_problem.empty();
                    });
  return now;
}

} // namespace inbox::actors
