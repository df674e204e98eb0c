#include "inbox/actors/workers/actor_workers.hpp"

#include "inbox/actors/random.hpp"
#include "inbox/actors/runtime/caf_lifetime.hpp"
#include "inbox/actors/runtime/spawn_function.hpp"

namespace inbox::actors {

namespace {

expected<actor_handler> call_factory(const actor_handler& handler) {
  try {
    return handler.factory();
  } catch (...) {
    return std::unexpected(
      inbox::detail::exception_failure(errc::handler_failed, ""));
  }
}

void return_unstarted(const work& order) {
  std::vector<async_answer> answers;
  for (const auto& job : order.jobs)
    answers.push_back({.job = job->number(), .answer = actor_unavailable()});
  (*order.reply)(std::move(answers));
}

} // namespace

void actor_workers::open(caf::actor_system& system,
                         std::function<void(bool)> on_available) {
  const std::lock_guard lock{mutex_};
  on_available_ = std::move(on_available);
  timer_ = spawn_function(
    system, [owner = weak_from_this()]() -> timer::behavior_type {
      return {[owner](tick) {
                if (const auto self = owner.lock())
                  self->run_factory();
              },
              [](const work& order) { return_unstarted(order); }};
    });
  monitor_actor(timer_, "restart timer", settings_.on_death);
  if (!handler_.factory)
    return adopt(handler_);
  if (on_available_)
    on_available_(false);
  is_replacing_ = true;
  tell_anonymously(timer_, tick{});
}

void actor_workers::close() {
  std::unique_lock lock{mutex_};
  stop_actor(std::exchange(timer_, nullptr));
  stop_actor(std::exchange(caller_, nullptr));
  dismiss(std::exchange(actor_, nullptr));
  on_available_ = nullptr;
  lock.unlock();
  if (!factory_thread_.close(3s))
    log(log_level::warning, "the handler actor's factory is still running; "
                            "keep what it uses alive until it returns");
}

std::string actor_workers::problem() const {
  const std::lock_guard lock{mutex_};
  return problem_;
}

void actor_workers::start(std::vector<shared_delivery> jobs,
                          async_reply reply) {
  work order{.jobs = std::move(jobs), .reply = std::move(reply)};
  const std::lock_guard lock{mutex_};
  if (!timer_)
    return;
  if (problem_.empty())
    tell_anonymously(caller_, std::move(order));
  else
    tell_anonymously_after(timer_, settings_.return_delay, std::move(order));
}

void actor_workers::stop(const shared_delivery& job, stop_reason why) {
  const std::lock_guard lock{mutex_};
  if (caller_)
    tell_anonymously(caller_, stop_work{.job = job, .why = why});
}

void actor_workers::run_factory() {
  const std::lock_guard lock{mutex_};
  is_replacing_ = timer_ && !problem_.empty();
  if (!is_replacing_)
    return;
  const auto posted = factory_thread_.post([self = shared_from_this()] {
    self->on_made(call_factory(self->handler_));
  });
  if (!posted && settings_.on_death)
    settings_.on_death(posted.error());
}

void actor_workers::on_made(const expected<actor_handler>& made) {
  const std::lock_guard lock{mutex_};
  is_replacing_ = false;
  // The queue has stopped, or its silent actor responds again.
  if (!timer_ || problem_.empty())
    return dismiss(made ? made->actor : caf::actor{});
  if (!made)
    return set_problem("the handler actor's factory failed: "
                       + made.error().message());
  // While its connection is open, CAF returns the silent actor's proxy again.
  if (actor_
      && caf::actor_cast<caf::actor_control_block*>(made->actor)
           == caf::actor_cast<caf::actor_control_block*>(actor_))
    return replace_later();
  adopt(*made);
}

void actor_workers::adopt(const actor_handler& made) {
  if (!made.actor)
    return set_problem("the handler actor's handle is null");
  retire_caller(caller_);
  // A blocked actor must not go on with the jobs that have left it meanwhile.
  if (const auto old = std::exchange(actor_, made.actor);
      old && !is_remote_actor(old))
    stop_before_mail(old);
  caller_ = spawn_actor_caller(
    made, {.timeout = settings_.timeout,
           .suspects = suspects_,
           .on_change = [owner = weak_from_this(), generation = ++generation_](
                          const std::string& problem, bool has_worked) {
             if (const auto self = owner.lock())
               self->on_change(generation, problem, has_worked);
           }});
  monitor_actor(caller_, "worker", settings_.on_death);
  set_problem({});
}

void actor_workers::on_change(std::uint64_t generation,
                              const std::string& problem, bool has_worked) {
  const std::lock_guard lock{mutex_};
  if (!timer_ || generation != generation_)
    return;
  if (has_worked)
    failures_ = 0;
  set_problem(problem);
}

/// An outage logs one error, and a warning whenever its cause changes.
void actor_workers::set_problem(const std::string& problem) {
  const bool is_new = std::exchange(problem_, problem) != problem;
  const bool was_logged = std::exchange(has_logged_error_, !problem.empty());
  if (on_available_)
    on_available_(problem.empty());
  if (problem.empty()) {
    if (was_logged)
      log(log_level::info, "the queue has a handler actor again");
    return;
  }
  if (is_new)
    log(was_logged ? log_level::warning : log_level::error,
        problem
          + (handler_.factory
               ? "; jobs wait until the factory returns a new actor"
               : "; jobs wait in the queue. Restart this process, or use "
                 "inbox::supervised to replace the actor automatically"));
  replace_later();
}

void actor_workers::replace_later() {
  if (handler_.factory && !std::exchange(is_replacing_, true))
    tell_anonymously_after(
      timer_, handler_.restart.delay(++failures_, random_part()), tick{});
}

void actor_workers::dismiss(const caf::actor& actor) const {
  if (handler_.factory && actor && !is_remote_actor(actor))
    stop_actor(actor);
}

void actor_workers::log(log_level level, const std::string& text) const {
  if (settings_.log)
    settings_.log(
      {.level = level, .text = text, .fields = {{"queue", settings_.queue}}});
}

} // namespace inbox::actors
