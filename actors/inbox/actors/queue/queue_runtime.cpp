#include "inbox/actors/queue/queue_runtime.hpp"

#include <algorithm>

#include "inbox/actors/lease/leaseholder.hpp"
#include "inbox/actors/lease/settler.hpp"
#include "inbox/actors/locks/lock_registry.hpp"
#include "inbox/actors/queue/step_sender.hpp"
#include "inbox/actors/queue/worker_factory.hpp"
#include "inbox/actors/runtime/call_later.hpp"
#include "inbox/actors/runtime/spawn_function.hpp"
#include "inbox/actors/workers/actor_workers.hpp"
#include "inbox/actors/workflow/message_meter.hpp"
#include "inbox/commit/job_channel.hpp"
#include "inbox/replay/run_loader.hpp"
#include "inbox/store/claims/record_runs.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::actors {

namespace {

/// Only built-in statements can share a commit.
bool may_share(const statement_set& of) {
  bool is_ours = !of.claims_by(event::fetch) && !of.has_calls();
  for (std::uint8_t e = 0; e < event_count; ++e)
    is_ours = is_ours && of.checks_hold(static_cast<event>(e));
  return is_ours;
}

/// A direct turn relies on a lease whose token does not repeat.
std::shared_ptr<request_line> request_line_for(const queue_settings& settings) {
  const auto& queue = settings.statements->of();
  if (!is_guarded_by_token(queue) || !queue.settings.direct_requests
      || !is_standard_table(queue.description) || queue.settings.ordered_by_key)
    return nullptr;
  const auto& handler = std::get<workflow_handler>(settings.target);
  return std::make_shared<request_line>(handler, *handler.actor_type());
}

/// Gives a queue of typed actors its meter, and a log that names them.
std::shared_ptr<message_meter> install_meter(queue_settings& settings) {
  const auto& queue = settings.statements->of();
  const auto* handler = std::get_if<workflow_handler>(&settings.target);
  if (!queue.holds_actors || handler == nullptr)
    return nullptr;
  settings.meter = std::make_shared<message_meter>(*handler->actor_type(),
                                                   queue, settings.clock);
  if (settings.log)
    settings.log = [meter = settings.meter,
                    log = settings.log](log_entry entry) {
      meter->name_actor(entry);
      log(entry);
    };
  return settings.meter;
}

/// Tells steps that their time-out has passed.
auto spawn_step_timer(caf::actor_system& system) {
  using timer = interface<caf::result<void>(call_later)>;
  return spawn_function(system, []() -> timer::behavior_type {
    return {[](const call_later& due) { due.call(); }};
  });
}

template <class Actor>
caf::actor untyped(const Actor& a) {
  return caf::actor_cast<caf::actor>(a);
}

template <class Message>
waker waker_by(claimer to, Message says) {
  return [to = std::move(to), says](duration after) {
    if (after > duration::zero())
      tell_anonymously_after(to, after, says);
    else
      tell_anonymously(to, says);
  };
}

} // namespace

std::string_view asked_by(const handler_target& target) {
  if (const auto* one = std::get_if<handler>(&target))
    return one->needs().asks;
  const auto* many = std::get_if<batch_handler>(&target);
  return many ? many->asks : std::string_view{};
}

template <class Actor>
Actor queue_runtime::adopt(Actor actor, const char* name) {
  monitor_actor(actor, name, on_death_);
  actors_.push_back(untyped(actor));
  return actor;
}

queue_runtime::queue_runtime(caf::actor_system& sys, queue_settings settings,
                             session_pool pool)
  : statements_{settings.statements},
    counters_{std::make_shared<queue_counters>()},
    watch_{std::make_shared<queue_watch>()},
    after_{std::make_shared<after_calls>(settings.log)},
    cancelled_{std::make_shared<cancelled_calls>()},
    limits_{settings.limits},
    requests_{request_line_for(settings)},
    meter_{install_meter(settings)} {
  if (settings.on_death)
    on_death_ = [report = settings.on_death, name = of().name](failure why) {
      report(std::move(why).in_subscription(name));
    };
  supervisor_ = adopt(
    spawn_supervisor(sys, {statements_, settings.grace, settings.log, counters_,
                           settings.on_end, settings.on_stop, after_,
                           cancelled_, settings.clock,
                           of().keeps_session() ? nullptr : limits_}),
    "supervisor");
  if (const auto& size = of().settings.handler_pool)
    clients_ = std::make_shared<handler_pool>(sys, settings.database, *size,
                                              on_death_);
  if (const auto channel = of().channel)
    channel->wake_by(settings.on_added);
  if (of().runs_workflows) {
    const auto timer = adopt(spawn_step_timer(sys), "step timer");
    settings.stop_after = [timer](duration timeout, std::stop_source step) {
      tell_anonymously_after(
        timer, std::min(timeout, max_delay),
        call_later{[step]() mutable { step.request_stop(); }});
    };
  }
  worker_factory workers{sys, settings,
                         std::make_shared<const call_path>(call_path::parts{
                           .database = settings.database,
                           .clock = settings.clock,
                           .publishes = settings.publishes,
                           .clients = clients_,
                           .after = after_,
                           .counters = counters_,
                           .limits = of().keeps_session() ? limits_ : nullptr,
                           .trace = settings.trace,
                           .layers = settings.layers,
                           .wrappers = settings.wrappers}),
                         on_death_};
  if (of().keeps_session())
    serve_by_sessions(sys, settings, pool, workers);
  else
    serve_by_lease(sys, settings, pool, workers);
  remote_ = workers.remote();
  actor_ = workers.actor();
  if (limits_)
    limits_->report_to(
      {.may_start = [to = supervisor_] { tell_anonymously(to, calls_ended{}); },
       .on_change =
         [to = parts_.claimer](auto refused, auto rooms) {
           tell_anonymously(
             to, limits_changed{std::move(refused), std::move(rooms)});
         }});
}

void queue_runtime::begin() {
  if (actor_)
    actor_->open(
      supervisor_.home_system(), [claimers = claimers_](bool is_available) {
        for (const auto& receiver : claimers)
          tell_anonymously(receiver, set_paused{.paused = !is_available,
                                                .is_for_handler = true});
      });
  tell_anonymously(supervisor_, parts_);
}

claimer_settings queue_runtime::claiming(const queue_settings& settings,
                                         const session_pool& pool,
                                         std::uint32_t most,
                                         std::uint32_t allowed) const {
  const auto surveyor = std::make_shared<claim_surveyor>(
    settings.database, statements_, settings.clock);
  return {.queue = of().name,
          .loop = {.poll_interval = of().poll_interval(),
                   .most = most,
                   .allowed = allowed},
          .marks = !of().keeps_session() && statements_->has_marked_claims(),
          .second_look = settings.second_look,
          .has_waiting_callers = of().has_waiting_callers
                                 && of().polls_adaptively(),
          .log = settings.log,
          .counters = counters_,
          .watch = watch_,
          .is_failing = is_failing_,
          .policy = std::make_shared<shared_policy>(surveyor->policy(),
                                                    of().description),
          .send_step = step_sender{.surveyor = surveyor,
                                   .pool = pool,
                                   .limits = limits_},
          .starts_workers = of().keeps_session(),
          .is_ordered = of().settings.ordered_by_key};
}

void queue_runtime::serve_by_lease(caf::actor_system& sys,
                                   const queue_settings& settings,
                                   const session_pool& pool,
                                   worker_factory& workers) {
  // Where one session writes, a trip waits in it for the one before.
  settler_settings how{statements_, settings.clock, counters_};
  how.sessions = settings.one_writer ? 1 : 2;
  how.trips_on_session = settings.one_writer ? 2 : 1;
  if (store::claims_runs(of()))
    how.leases_runs = settings.database;
  const auto settle = spawn_settler(sys, std::move(how),
                                    settings.shared && may_share(*statements_)
                                      ? lender{settings.shared}
                                      : lender{pool},
                                    supervisor_);
  const auto lease = spawn_leaseholder(
    sys, {statements_, 1000, counters_, settings.one_writer}, pool, settle,
    supervisor_);
  adopt(settle, "settler");
  adopt(lease, "leaseholder");
  const auto& of = this->of().settings;
  // Of two claims at once the later one's rows may arrive first (C-233).
  auto claims = claiming(settings, pool, of.prefetch,
                         of.workers_by_key || of.ordered_by_key || limits_ ? 1
                                                                           : 2);
  if (requests_)
    claims.direct = direct_claims{.line = requests_,
                                  .database = settings.database,
                                  .statements = statements_,
                                  .clock = settings.clock,
                                  .log = settings.log,
                                  .pool = pool,
                                  .supervisor = row_sink{supervisor_}};
  parts_.claimer = spawn_claimer(sys, std::move(claims),
                                 caf::actor_cast<claim_carrier>(settle));
  parts_.source = untyped(parts_.claimer);
  parts_.leaseholder = caf::actor_cast<holder>(lease);
  parts_.ends = std::make_shared<call_ends>(
    [to = supervisor_] { tell_anonymously(to, calls_ended{}); });
  parts_.line = workers.make_line(parts_.ends);
  parts_.workers = parts_.line;
  claimers_ = {adopt(parts_.claimer, "claimer")};
}

void queue_runtime::serve_by_sessions(caf::actor_system& sys,
                                      const queue_settings& settings,
                                      const session_pool& pool,
                                      worker_factory& workers) {
  const auto& of = this->of().settings;
  auto rows = std::make_shared<session_work::settings>();
  rows->statements = statements_;
  rows->batch = this->of().rows_a_session();
  rows->counters = counters_;
  rows->cancelled = cancelled_;
  rows->log = std::make_shared<delivery_log>(statements_, settings.log,
                                             counters_, after_);
  rows->on_added = settings.on_added;
  rows->book = std::make_shared<work_book>(of.workers_by_key);
  rows->book->idle = of.workers;
  // One order is a session for one worker; the pool keeps its last one.
  auto claims = claiming(settings, pool, 1, of.workers);
  rows->book->policy = claims.policy;
  const auto locks = spawn_lock_registry(sys, rows, pool, supervisor_);
  parts_.claimer = spawn_claimer(sys, std::move(claims),
                                 caf::actor_cast<claim_carrier>(locks));
  parts_.source = untyped(locks);
  const auto threads = workers.make_threads();
  parts_.workers = threads;
  tell_anonymously(locks, serve_by{threads});
  claimers_ = {adopt(locks, "lock registry"), adopt(parts_.claimer, "claimer")};
}

queue_runtime::~queue_runtime() {
  if (requests_)
    requests_->close();
  if (parts_.ends)
    parts_.ends->close();
  if (const auto channel = of().channel)
    channel->close();
  for (const auto& actor : actors_)
    stop_actor(actor);
  if (remote_)
    remote_->close();
  if (limits_)
    limits_->stop();
  parts_.workers->close();
  if (actor_)
    actor_->close();
  if (clients_)
    clients_->close();
}

void queue_runtime::wake() const {
  tell_anonymously(parts_.claimer, actors::wake{});
}

waker queue_runtime::notified() const {
  return waker_by(parts_.claimer, announced{});
}

std::optional<polled_queue> queue_runtime::polled() const {
  if (!statements_->probe())
    return std::nullopt;
  return polled_queue{.statements = statements_,
                      .wake = waker_by(parts_.claimer, poll{poll::timer::turn}),
                      .watch = watch_};
}

controlled_queue queue_runtime::controlled() const {
  return {
    statements_, claimers_, supervisor_, {cancelled_, &cancelled_->requests()}};
}

queue_snapshot queue_runtime::snapshot() const {
  queue_snapshot s;
  s.name = of().name;
  counters_->copy_to(s);
  if (meter_)
    s.messages = meter_->snapshot();
  if (actor_)
    s.handler_problem = actor_->problem();
  return s;
}

bool queue_runtime::is_failing() const {
  return *is_failing_ || (actor_ && !actor_->problem().empty());
}

} // namespace inbox::actors
