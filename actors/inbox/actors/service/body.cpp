#include "inbox/actors/service/body.hpp"

#include <algorithm>
#include <future>

#include "inbox/values/in_words.hpp"

namespace inbox {

namespace {

/// Time a stopping service gives its last settlements beyond the handlers'.
constexpr duration settle_margin = 10s;

/// Time closing sessions have before they are left to themselves.
constexpr duration close_margin = 5s;

/// Sharing makes detached round trips several times faster than the default
/// policy, under which a thread also polls for work each time it has run.
caf::actor_system_config& prepare(caf::actor_system_config& config) {
  actors::make_service_messages_known();
  actors::share_one_thread(config);
  return config;
}

/// Why a handler cannot have what it takes of a database.
std::string of_another(std::string_view what, std::string_view taken,
                       std::string_view database) {
  return "the handler takes the " + std::string{what} + " of "
         + std::string{taken} + ", and the queue lies in "
         + std::string{database} + "; let it take the " + std::string{what}
         + " of that database";
}

/// Why a queue cannot be served by this handler; nothing when it can.
std::optional<std::string> find_misfit(const subscription& queue,
                                       const actors::handler_target& target,
                                       std::string_view database) {
  const auto& how = queue.settings;
  const auto* one = std::get_if<handler>(&target);
  if (how.batch > 1 && !std::holds_alternative<batch_handler>(target))
    return "batch is " + std::to_string(how.batch)
           + ", but the handler takes one row at a time: let it take "
             "inbox::batch<T>&, or set batch to 1";
  if (how.commit_every > 1 && !one)
    return "commit_every is for a function that takes one row at a time; "
           "remove it";
  const auto writes_in = one ? one->needs().writes_in : std::string_view{};
  if (!writes_in.empty() && writes_in != database)
    return of_another("transaction", writes_in, database);
  const auto asked = actors::asked_by(target);
  if (!asked.empty() && asked != database)
    return of_another("client", asked, database);
  if (asked.empty() && how.handler_pool)
    return "handler_pool is for a function that takes an inbox::client<Db>&, "
           "and this handler takes none; remove handler_pool";
  return std::nullopt;
}

} // namespace

service::body::body(pool over, service_settings settings)
  : system_{prepare(config_)},
    over_{std::move(over)},
    settings_{std::move(settings)} {
  if (!settings_.log)
    settings_.log = log_to_stderr;
  if (!settings_.clock)
    settings_.clock = host_now;
}

service::body::~body() {
  stop();
}

void service::body::declare(expected<subscription> queue,
                            actors::handler_target target) {
  // Over no database the start says what is wrong.
  if (queue && over_.to)
    if (auto why = find_misfit(*queue, target, (*over_.to)->speaks().name()))
      queue = tl::make_unexpected(
        failure{errc::declaration, std::move(*why)}
          .in_subscription(queue->name)
          .on_table(queue->description.name().qualified()));
  if (const auto* one = std::get_if<handler>(&target); queue && one)
    queue->transactional = !one->needs().writes_in.empty();
  if (queue && !actors::asked_by(target).empty())
    queue->settings.handler_pool = queue->settings.handler_pool.value_or(
      queue->settings.workers);
  if (queue)
    declared_.push_back({std::move(*queue), std::move(target)});
  else if (!refused_)
    refused_ = std::move(queue).error();
}

std::uint32_t service::body::sessions() const {
  // The writer, one that keeps a row and one that stays free.
  const bool holds = std::ranges::any_of(
    declared_, [](const auto& d) { return d.queue.keeps_session(); });
  return std::max(over_.size, (*over_.to)->has_one_writer() && holds ? 3U : 2U);
}

void service::body::open_pool() {
  actors::session_pool_settings s;
  s.database = *over_.to;
  s.book.one_writer = s.database->has_one_writer();
  s.book.size = sessions();
  s.log = settings_.log;
  s.make_session = [sys = &system_,
                    clock = settings_.clock](actors::session_place place,
                                             std::shared_ptr<connection> on) {
    return actors::spawn_session(*sys, std::move(place), std::move(on), clock);
  };
  pool_counters_ = s.counters;
  auto made = actors::spawn_session_pool(system_, std::move(s));
  const std::lock_guard lock{mutex_};
  if ((*over_.to)->shares_commits())
    shared_ = actors::spawn_shared_session(system_, made);
  pool_ = std::move(made);
}

void service::body::at(stage when, std::function<expected<void>()> call) {
  at_stages_.emplace_back(when, std::move(call));
}

expected<void> service::body::enter(stage now) const {
  for (const auto& [when, call] : at_stages_)
    if (when == now)
      try {
        if (auto done = call(); !done)
          return done;
      } catch (...) {
        return tl::make_unexpected(detail::exception_failure(
          errc::handler_failed, "what the service calls at a stage threw: "));
      }
  return {};
}

void service::body::pass(stage now) const {
  if (const auto done = enter(now); !done)
    settings_.log({log_level::error, done.error().to_string(), {}});
}

void service::body::drain(bool at_once) {
  end_->drain(at_once);
}

expected<void> service::body::stop() {
  if (pool_)
    end_queues();
  if (auto why = end_->stopped_by())
    return tl::make_unexpected(std::move(*why));
  return {};
}

void service::body::end_queues() {
  has_stopped_ = true;
  end_->drain(false);
  pass(stage::stopping);
  duration longest{};
  for (const auto& q : running_)
    longest = std::max(longest, q->of().settings.drain_timeout);
  if (!end_->wait(longest + settings_.drain_grace + settle_margin, false))
    settings_.log({log_level::warning,
                   "settlements did not end in time; their rows come back by "
                   "lease or rollback",
                   {}});
  end_->forget();
  subscribed_ = nullptr;
  for (const auto& q : running_)
    q->finish_after();
  stop_listening();
  // Before the queues: it ends the trips that still run, and what runs them has
  // to be over before what it calls is gone.
  close_pool();
  {
    const std::lock_guard closed{gate_->mutex};
    gate_->to = nullptr;
  }
  {
    const std::lock_guard lock{mutex_};
    ended_ = queues();
    running_.clear();
  }
  pass(stage::stopped);
}

void service::body::close_pool() {
  actors::tell_anonymously(open_sessions(), actors::close_pool{});
  {
    const std::lock_guard lock{mutex_};
    pool_ = nullptr;
  }
  if (!pool_counters_->live->wait_for_none(close_margin))
    settings_.log({log_level::warning,
                   "sessions did not close in time; they are left behind",
                   {}});
}

expected<void>
service::body::with_session(std::function<expected<void>(connection&)> work,
                            duration at_most) {
  const auto from = open_sessions();
  if (!from)
    return refuse(errc::closed, "the service is not running");
  auto promised = std::make_shared<std::promise<expected<void>>>();
  auto answer = promised->get_future();
  // Whoever gives up first wins: a job that starts late must not run, since
  // what it refers to may be gone.
  auto decided = std::make_shared<std::atomic<bool>>(false);
  actors::session_job job = [work = std::move(work),
                             promised = std::move(promised),
                             decided](connection* on, const failure* why) {
    if (decided->exchange(true))
      return;
    promised->set_value(on ? work(*on)
                           : expected<void>{tl::make_unexpected(*why)});
  };
  actors::tell_anonymously(from, actors::do_job{std::exchange(job, {})});
  if (answer.wait_for(at_most) == std::future_status::timeout
      && !decided->exchange(true))
    return refuse(errc::no_session, "no session of the pool came free within "
                                      + in_words(at_most)
                                      + "; give the pool more sessions");
  try {
    return answer.get();
  } catch (const std::future_error&) { // the pool was gone already
    return refuse(errc::closed, "the service has stopped");
  }
}

actors::session_pool service::body::open_sessions() const {
  const std::lock_guard lock{mutex_};
  return pool_;
}

std::vector<queue_snapshot> service::body::queues() const {
  if (running_.empty())
    return ended_;
  std::vector<queue_snapshot> all;
  for (const auto& q : running_)
    all.push_back(q->snapshot());
  return all;
}

service_snapshot service::body::snapshot() const {
  service_snapshot s;
  const std::lock_guard lock{mutex_};
  s.queues = queues();
  if (slots_)
    s.schedules = slots_->snapshot();
  if (pool_counters_) {
    s.sessions_open = pool_counters_->open;
    s.sessions_busy = pool_counters_->busy;
    s.sessions_lost = pool_counters_->lost;
  }
  s.clock_skew = skew_;
  s.listener_connected = listener_ && listener_->is_connected();
  s.is_ready = !running_.empty() && !end_->is_draining() && s.sessions_open > 0;
  s.has_failed = end_->stopped_by().has_value();
  return s;
}

} // namespace inbox
