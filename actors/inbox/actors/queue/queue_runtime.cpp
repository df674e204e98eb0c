#include "inbox/actors/queue/queue_runtime.hpp"

#include <algorithm>

#include "inbox/actors/lease/leaseholder.hpp"
#include "inbox/actors/lease/settler.hpp"
#include "inbox/actors/locks/lock_registry.hpp"
#include "inbox/actors/workers/actor_workers.hpp"
#include "inbox/actors/workers/thread_workers.hpp"
#include "inbox/actors/workflow/workflow_workers.hpp"
#include "inbox/workflow/job_channel.hpp"

namespace inbox::actors {

namespace {

claimer_settings claiming(const queue_settings& settings,
                          std::shared_ptr<queue_counters> counters,
                          std::shared_ptr<queue_watch> watch,
                          std::shared_ptr<std::atomic<bool>> is_failing,
                          std::uint32_t most, std::uint32_t allowed) {
  const auto& of = settings.statements->of();
  claimer_settings c;
  c.queue = of.name;
  c.loop.poll_interval = of.settings.poll_interval;
  c.loop.most = most;
  c.loop.allowed = allowed;
  c.second_look = settings.second_look;
  c.log = settings.log;
  c.counters = std::move(counters);
  c.watch = std::move(watch);
  c.is_failing = std::move(is_failing);
  return c;
}

/// Only built-in statements can share a commit.
bool may_share(const statement_set& of) {
  bool is_ours = !of.claims_by(event::fetch) && !of.has_calls();
  for (std::uint8_t e = 0; e < event_count; ++e)
    is_ours = is_ours && of.checks_hold(static_cast<event>(e));
  return is_ours;
}

template <class Actor>
caf::actor untyped(const Actor& a) {
  return caf::actor_cast<caf::actor>(a);
}

/// Whether the handler has to be called as a function.
bool is_wrapped(const queue_settings& settings) {
  return !settings.layers.empty() || !settings.wrappers.empty()
         || settings.limits;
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
    limits_{settings.limits} {
  if (settings.on_death)
    on_death_ = [report = settings.on_death, name = of().name](failure why) {
      report(std::move(why).in_subscription(name));
    };
  supervisor_ = adopt(
    spawn_supervisor(sys,
                     {statements_, settings.grace, settings.log, counters_,
                      settings.on_end, settings.on_stop, after_, cancelled_}),
    "supervisor");
  if (const auto& size = of().settings.handler_pool)
    clients_ = std::make_shared<handler_pool>(sys, settings.database, *size,
                                              on_death_);
  if (const auto channel = job_channel::of(of()))
    channel->wake_by(settings.on_added);
  if (of().keeps_session())
    serve_by_sessions(sys, settings, pool);
  else
    serve_by_lease(sys, settings, pool);
}

namespace {

/// Since when a row could have been handled; nothing where it does not say.
std::optional<time_point> due_time(const delivery& d) {
  for (const auto role : {column_role::retry_after, column_role::created_at})
    if (const auto at = d.of().description.position(role))
      if (const auto due = d.columns().at(*at).as_time())
        return due;
  return std::nullopt;
}

void note_wait(queue_counters& to, const delivery& d, time_point now) {
  if (const auto due = due_time(d))
    to.waits.add(std::max(now - *due, duration::zero()));
}

/// Around all else, so that a row over a limit is no run and has no trace.
std::vector<handler_layer> limiting(const queue_settings& settings) {
  if (!settings.limits)
    return {};
  return {[limits = settings.limits](const delivery& d, context& about,
                                     const handler& next) {
    return limits->pass(d, about, next);
  }};
}

/// Null unless the queue's handler is a workflow.
shared_workflows workflows_of(const queue_settings& settings) {
  const auto* function = std::get_if<workflow_handler>(&settings.target);
  if (!function)
    return nullptr;
  return std::make_shared<workflow_environment>(workflow_environment{
    .function = *function,
    .database = settings.database,
    .clock = settings.clock,
    .with_connection = borrowing_from(settings.connections),
    .on_added = settings.on_added,
    .announces = settings.announces});
}

/// The queue's function. A workflow then waits at each checkpoint.
handler function_of(const queue_settings& settings) {
  const auto workflows = workflows_of(settings);
  return workflows ? blocking_handler(workflows)
                   : std::get<handler>(settings.target);
}

} // namespace

/// The handler within its layers, with what it takes of the service at hand.
handler_call queue_runtime::call_of(const queue_settings& settings) const {
  const auto call_here = [in = settings.database, clients = clients_,
                          out = settings.publishes, after = after_,
                          counters = counters_](const lent_client* by,
                                                const auto& call) {
    handler_scope here{in.get(), by, clients, out ? &*out : nullptr};
    const auto begun = std::chrono::steady_clock::now();
    auto answer = call();
    counters->runs.add(std::chrono::duration_cast<duration>(
      std::chrono::steady_clock::now() - begun));
    after->keep(here.take_left());
    return answer;
  };
  const auto* batch = std::get_if<batch_handler>(&settings.target);
  auto inner = batch     ? handler_call{*batch}
               : remote_ ? handler_call{remote_->as_handler()}
                         : handler_call{function_of(settings)};
  for (const auto& wrapper : settings.wrappers)
    inner = wrapper(std::move(inner));
  if (const auto* one = std::get_if<handler>(&inner))
    return wrap(
      limiting(settings),
      handler{[call_here,
               call = traced(wrap(settings.layers, *one), settings.trace),
               counters = counters_,
               clock = settings.clock](const delivery& d, context& about) {
        note_wait(*counters, d, clock());
        return call_here(about.client(), [&] { return call(d, about); });
      }});
  const auto& many = std::get<batch_handler>(inner);
  return wrap(
    limiting(settings),
    batch_handler{[call_here,
                   call = traced(wrap(settings.layers, many), settings.trace),
                   counters = counters_,
                   clock = settings.clock](auto rows, const auto& signal) {
      for (const auto now = clock(); const auto& d : rows)
        note_wait(*counters, *d, now);
      return call_here(nullptr, [&] { return call(rows, signal); });
    }});
}

line_factory queue_runtime::remote_line(const queue_settings& settings) const {
  if (const auto* own = std::get_if<own_workers>(&settings.target))
    return own->line;
  const auto* actor = std::get_if<actor_handler>(&settings.target);
  if (!actor)
    return nullptr;
  return [this, actor](std::shared_ptr<call_ends> ends) {
    return make_actor_workers(*actor, of().settings.workers,
                              of().settings.timeout, std::move(ends),
                              on_death_);
  };
}

std::shared_ptr<worker_line>
queue_runtime::make_workflow_line(const queue_settings& settings,
                                  std::shared_ptr<call_ends> ends) const {
  const auto& how = of().settings;
  workflow_workers::settings options{
    .workflows = workflows_of(settings),
    .threads = how.workers,
    .most_running = std::max(how.workers, how.prefetch)};
  options.in_scope = [in = settings.database, out = settings.publishes,
                      after = after_](const std::function<void()>& call) {
    handler_scope here{in.get(), nullptr, nullptr, out ? &*out : nullptr};
    call();
    after->keep(here.take_left());
  };
  options.on_start = [to = counters_, now = settings.clock](const delivery& d) {
    note_wait(*to, d, now());
  };
  options.on_end = [to = counters_](duration took) { to->runs.add(took); };
  return hire<workflow_workers>(std::move(options), std::move(ends));
}

/// Workers that report the end of each call.
std::shared_ptr<worker_line>
queue_runtime::make_line(const queue_settings& settings,
                         std::shared_ptr<call_ends> ends) {
  const auto& how = of().settings;
  if (std::holds_alternative<workflow_handler>(settings.target)
      && !is_wrapped(settings) && !settings.trace)
    return make_workflow_line(settings, std::move(ends));
  const auto remote = remote_line(settings);
  if (!remote)
    return hire<thread_workers>(call_of(settings), how.workers, how.batch,
                                std::move(ends));
  if (!is_wrapped(settings))
    return remote(std::move(ends));
  remote_ = remote_calls::open(remote, [ends] {
    std::vector<call_end> none;
    ends->put(none, 0);
  });
  return hire<remote_threads>(call_of(settings), how.workers, std::move(ends),
                              remote_);
}

/// Workers that keep their sessions; null where a line is asked.
std::shared_ptr<session_threads>
queue_runtime::make_threads(const queue_settings& settings) {
  if (const auto* own = std::get_if<own_workers>(&settings.target))
    return own->threads ? own->threads() : nullptr;
  if (const auto remote = remote_line(settings)) {
    if (!is_wrapped(settings))
      return nullptr;
    remote_ = remote_calls::open(remote, [] {});
  }
  return hire<session_threads>(call_of(settings), of().settings.workers,
                               settings.clock);
}

void queue_runtime::begin() {
  tell_anonymously(supervisor_, parts_);
}

void queue_runtime::serve_by_lease(caf::actor_system& sys,
                                   const queue_settings& settings,
                                   const session_pool& pool) {
  // Where one session writes, a trip waits in it for the one before.
  settler_settings how{statements_, settings.clock, counters_};
  how.sessions = settings.one_writer ? 1 : 2;
  how.trips_on_session = settings.one_writer ? 2 : 1;
  const auto settle = spawn_settler(sys, std::move(how),
                                    settings.shared && may_share(*statements_)
                                      ? lender{settings.shared}
                                      : lender{pool},
                                    supervisor_);
  const auto lease = spawn_leaseholder(sys, {statements_, 1000, counters_},
                                       pool, settle, supervisor_);
  adopt(settle, "settler");
  adopt(lease, "leaseholder");
  const auto& of = this->of().settings;
  // Of two claims at once the later one's rows may arrive first (C-233).
  auto claims = claiming(settings, counters_, watch_, is_failing_, of.prefetch,
                         of.workers_by_key || of.ordered_by_key ? 1 : 2);
  claims.marks = statements_->has_marked_claims();
  parts_.claimer = spawn_claimer(sys, std::move(claims),
                                 caf::actor_cast<claim_carrier>(settle));
  parts_.source = untyped(parts_.claimer);
  parts_.leaseholder = caf::actor_cast<holder>(lease);
  parts_.ends = std::make_shared<call_ends>(
    [to = supervisor_] { tell_anonymously(to, calls_ended{}); });
  parts_.line = make_line(settings, parts_.ends);
  parts_.workers = parts_.line;
  claimers_ = {adopt(parts_.claimer, "claimer")};
}

void queue_runtime::serve_by_sessions(caf::actor_system& sys,
                                      const queue_settings& settings,
                                      const session_pool& pool) {
  const auto& of = this->of().settings;
  auto rows = std::make_shared<session_work::settings>();
  rows->statements = statements_;
  rows->batch = this->of().rows_a_session();
  rows->counters = counters_;
  rows->cancelled = cancelled_;
  rows->log = std::make_shared<delivery_log>(statements_, settings.log,
                                             counters_, after_);
  rows->announces = settings.announces;
  rows->on_added = settings.on_added;
  rows->book = std::make_shared<work_book>(of.workers_by_key);
  rows->book->idle = of.workers;
  const auto locks = spawn_lock_registry(sys, rows, pool, supervisor_);
  // One order is a session for one worker; the pool keeps its last one.
  parts_.claimer = spawn_claimer(
    sys, claiming(settings, counters_, watch_, is_failing_, 1, of.workers),
    caf::actor_cast<claim_carrier>(locks));
  parts_.source = untyped(locks);
  serve_by by{.threads = make_threads(settings)};
  parts_.workers = by.threads;
  if (!by.threads) {
    by.ends = std::make_shared<call_ends>(
      [locks] { tell_anonymously(locks, calls_ended{}); });
    parts_.workers = by.asks = make_line(settings, by.ends);
  }
  tell_anonymously(locks, std::move(by));
  claimers_ = {adopt(locks, "lock registry"), adopt(parts_.claimer, "claimer")};
}

queue_runtime::~queue_runtime() {
  if (parts_.ends)
    parts_.ends->close();
  if (const auto channel = job_channel::of(of()))
    channel->close();
  for (const auto& actor : actors_)
    stop_actor(actor);
  if (remote_)
    remote_->close();
  if (limits_)
    limits_->stop();
  parts_.workers->close();
  if (clients_)
    clients_->close();
}

void queue_runtime::wake() const {
  tell_anonymously(parts_.claimer, actors::wake{});
}

waker queue_runtime::notified() const {
  return waker_by(parts_.claimer, announced{});
}

std::optional<post> queue_runtime::awaited() const {
  if (!statements_->probe())
    return std::nullopt;
  auto probe = [set = statements_] {
    return probe_order{&*set->probe(), &set->of()};
  };
  return post{of().settings.poll_interval, std::move(probe),
              waker_by(parts_.claimer, poll{poll::timer::turn}), watch_};
}

controlled_queue queue_runtime::controlled() const {
  return {
    statements_, claimers_, supervisor_, {cancelled_, &cancelled_->requests()}};
}

queue_snapshot queue_runtime::snapshot() const {
  queue_snapshot s;
  s.name = of().name;
  counters_->copy_to(s);
  return s;
}

} // namespace inbox::actors
