#include "inbox/actors/service/queue_set.hpp"

#include "inbox/actors/service/startup.hpp"
#include "inbox/actors/sessions/watched_database.hpp"
#include "inbox/actors/workflow/signal_router.hpp"
#include "inbox/actors/workflow/workflow_calls.hpp"
#include "inbox/checks/idle_workers.hpp"
#include "inbox/store/limit_scope.hpp"
#include "inbox/store/migrations.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::actors {

queue_set::queue_set(service_context context, inbox::pool source)
  : context_{std::move(context)},
    declared_{source},
    writer_{std::make_shared<job_writer>(source.to.value_or(nullptr), pool_,
                                         context_)},
    wakeups_{context_, std::move(source)} {}

expected<void> queue_set::connect() {
  auto prepared = declared_.build().and_then([this](auto built) {
    statements_ = std::move(built);
    return wakeups_.prepare(statements_);
  });
  if (!prepared)
    return prepared;
  const auto& settings = context_.settings;
  pool_->open(context_.system,
              {.database = watch_schemas(*declared_.source().to, settings.log),
               .book = {.size = declared_.pool_size(),
                        .one_writer = source().has_one_writer()},
               .clock = settings.clock,
               .log = settings.log,
               .on_death = context_.on_death});
  return examine_when_reachable()
    .and_then([this] { return open_limits(); })
    .map_error([this](failure why) {
      limits_.clear();
      pool_->close();
      return why;
    });
}

void queue_set::declare_signal_routers() {
  if (!context_.settings.routes_signals || !declared_.source().to)
    return;
  signal_router router{
    .database = *declared_.source().to,
    .clock = context_.settings.clock,
    .with_connection = borrowing_from(pool_, source().has_one_writer()),
    .wake = [writer = writer_, added = context_.added](
              connection& database, const subscription& queue) {
      writer->announce(database, queue, {queue.group()});
      added->notify(
        {.to = queue.description.name(), .groups = {queue.group()}});
    }};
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
    declared_.add(std::move(signals), batch_handler{.call = router});
  }
}

expected<void> queue_set::examine_when_reachable() {
  const auto& assumed = source().speaks();
  while (true) {
    auto examined = pool_->run(
      [&](connection& database) { return examine(database, assumed); }, 60s);
    const auto is_outage = [](errc code) {
      return code == errc::connect || code == errc::connection_lost
             || code == errc::outcome_unknown;
    };
    const bool waits = !examined && is_outage(examined.error().code())
                       && context_.settings.wait_for_database;
    if (!waits || context_.end->wait(500ms, true))
      return examined;
  }
}

/// @param assumed the dialect that the statements were built for. A server may
///        turn out to be another product of its family than the URL says.
expected<void> queue_set::examine(connection& database,
                                  const dialect& assumed) {
  const auto& actual = source().speaks();
  if (&actual != &assumed) {
    auto rebuilt = declared_.build();
    if (!rebuilt)
      return tl::make_unexpected(rebuilt.error());
    statements_ = std::move(*rebuilt);
  }
  for (const auto& declared : declared_.all())
    if (auto current = check_standard_version(database, source(),
                                              declared.queue.description);
        !current)
      return current;
  for (const auto& declared : declared_.all())
    if (std::holds_alternative<workflow_handler>(declared.target))
      if (auto found = check_steps_table(database, actual, declared.queue);
          !found)
        return found;
  return check_on(database, actual, statements_, context_.settings.clock)
    .map([this](start_report report) {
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
    const auto scope = pool_->run([&](connection& database) {
      return find_limit_scope(database, *declared_.source().to,
                              declared.queue.description.name());
    });
    if (!scope)
      return tl::make_unexpected(scope.error());
    // A count in rows would wait for the write lock that its own job holds.
    const bool holds_write_lock
      = source().has_one_writer() && declared.queue.transactional
        && (declared.queue.description.opens() >= transaction_mode::immediate
            || statements_[limits_.size() - 1]->has_calls());
    limits = std::make_shared<key_limits>(declared.queue, *scope,
                                          holds_write_lock ? nullptr : pool_,
                                          context_.settings.log);
    if (auto opened = limits->open(context_.system, context_.on_death); !opened)
      return tl::make_unexpected(
        failure{opened.error().code(),
                "most_at_once and most_a_minute cannot be enforced: "
                  + opened.error().message()}
          .in_subscription(declared.queue.name));
  }
  return {};
}

expected<void> queue_set::start() {
  log_notes();
  writer_->announce_by(wakeups_.announcements());
  if (source().shares_commits()) {
    shared_commits_ = spawn_shared_session(context_.system, pool_->actor());
    monitor_actor(shared_commits_, "shared commit", context_.on_death);
  }
  for (std::size_t i = 0; i < statements_.size(); ++i) {
    auto queue = std::make_unique<queue_runtime>(
      context_.system, settings_for(i), pool_->actor());
    context_.end->add(queue->supervised_by(), queue->handlers(),
                      queue->of().settings.drain_timeout);
    const std::lock_guard lock{mutex_};
    running_.push_back(std::move(queue));
  }
  limits_.clear(); // each queue has its own now
  // Closing the connections ends locks and leases that a dead actor has left,
  // also in a program that does not call `stop`.
  context_.end->when_aborted([pool = pool_->actor()](duration grace) {
    tell_anonymously_after(pool, grace, close_pool{});
  });
  return begin_claiming(wakeups_.attach(running_, pool_->actor())).map([this] {
    wakeups_.start_polling(running_);
  });
}

/// Only a start that succeeds logs these, so that a refusal stands alone.
void queue_set::log_notes() const {
  const auto& log = context_.settings.log;
  auto notes = pool_->counters().notes();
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

queue_settings queue_set::settings_for(std::size_t queue) const {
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
    settings.shared = shared_commits_;
  if (source().speaks().claims_pass_over_free_rows(
        statements_[queue]->description()))
    settings.second_look = longer_than_a_claim;
  settings.on_end = [end](auto why) { end->on_queue_end(std::move(why)); };
  settings.on_stop = [end] { end->drain(false); };
  settings.is_draining = [end] { return end->is_draining(); };
  settings.on_death = context_.on_death;
  settings.publishes = publisher_;
  settings.connections = pool_;
  settings.layers = declared_.layers();
  settings.wrappers = declared.wrappers;
  settings.limits = limits_[queue];
  settings.trace = context_.settings.trace;
  settings.announces = declared_.source().listen_notify;
  settings.on_added = [added = context_.added](const added_rows& rows) {
    added->notify(rows);
  };
  return settings;
}

/// A queue only ends after it has begun, so all begin even after a failure.
expected<void> queue_set::begin_claiming(expected<void> ready) {
  for (const auto& queue : running_)
    if (auto why = queue->trouble(); why && ready)
      ready = tl::make_unexpected(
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
  wakeups_.stop();
  // First the pool: round trips that still run call into the queues.
  pool_->close();
  shared_commits_ = nullptr;
  limits_.clear();
  auto metrics = snapshot().queues;
  std::vector<std::unique_ptr<queue_runtime>> stopped; // outlives the lock
  const std::lock_guard lock{mutex_};
  final_metrics_ = std::move(metrics);
  std::swap(stopped, running_);
}

pool_source queue_set::pool_for_monitoring() const {
  if (!declared_.source().connection_limit)
    return {};
  return [pool = pool_] { return pool; };
}

void queue_set::wake(std::string_view queue) const {
  const std::lock_guard lock{mutex_};
  for (const auto& running : running_)
    if (queue.empty() || running->of().name == queue)
      running->wake();
}

service_snapshot queue_set::snapshot() const {
  service_snapshot now;
  now.sessions_open = pool_->counters().open;
  now.sessions_busy = pool_->counters().busy;
  now.sessions_lost = pool_->counters().lost;
  now.listener_connected = wakeups_.is_listening();
  now.has_failed = context_.end->stopped_by().has_value();
  const bool is_draining = context_.end->is_draining();
  const std::lock_guard lock{mutex_};
  now.queues = final_metrics_;
  for (const auto& queue : running_)
    now.queues.push_back(queue->snapshot());
  now.clock_skew = clock_skew_;
  now.is_ready = !running_.empty() && !is_draining && now.sessions_open > 0
                 && std::ranges::none_of(running_, &queue_runtime::is_failing);
  return now;
}

} // namespace inbox::actors
