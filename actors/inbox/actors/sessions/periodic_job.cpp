#include "inbox/actors/sessions/periodic_job.hpp"
#include "inbox/actors/runtime/spawn_function.hpp"

namespace inbox::actors {

using job_timer = interface<caf::result<void>(tick)>;

class periodic_job::state : public std::enable_shared_from_this<state> {
public:
  explicit state(settings options) : settings_{std::move(options)} {}

  void start(job_timer timer) {
    monitor_actor(timer, settings_.name, settings_.on_death);
    const std::lock_guard lock{mutex_};
    timer_ = std::move(timer);
    run_after(settings_.first_delay);
  }

  void submit() {
    std::unique_lock lock{mutex_};
    if (is_stopped_)
      return;
    const auto pool = settings_.pool();
    lock.unlock();
    const auto job = [self = shared_from_this()](connection* database,
                                                 const failure* why) {
      self->run(database, why);
    };
    const failure closed{errc::closed, "the service is not running"};
    if (pool)
      pool->submit(
        {.job = job, .purpose = settings_.purpose, .is_paced = true});
    else
      run(nullptr, &closed);
  }

  void stop() {
    std::unique_lock lock{mutex_};
    is_stopped_ = true;
    if (in_use_)
      in_use_->interrupt();
    ended_.wait(lock, [this] { return !is_running_; });
    stop_actor(std::exchange(timer_, nullptr));
  }

private:
  void run(connection* database, const failure* why) {
    std::unique_lock lock{mutex_};
    if (is_stopped_)
      return;
    is_running_ = true;
    in_use_ = database;
    lock.unlock();
    const auto delay = call_job(database, why);
    lock.lock();
    is_running_ = false;
    in_use_ = nullptr;
    if (delay)
      run_after(*delay);
    ended_.notify_all();
  }

  void run_after(duration delay) {
    if (delay != never)
      tell_anonymously_after(timer_, std::max(delay, duration::zero()), tick{});
  }

  std::optional<duration> call_job(connection* database,
                                   const failure* why) const {
    try {
      return settings_.job(database, why);
    } catch (...) {
      if (database)
        database->roll_back();
      if (settings_.on_death)
        settings_.on_death(inbox::detail::exception_failure(
          errc::internal, "the " + settings_.name + " job threw: "));
      return std::nullopt;
    }
  }

  const settings settings_;
  std::mutex mutex_; ///< guards the members below
  job_timer timer_;  ///< null once the last run has ended
  std::condition_variable ended_;
  connection* in_use_ = nullptr;
  bool is_running_ = false;
  bool is_stopped_ = false;
};

periodic_job::periodic_job(caf::actor_system& system, settings options)
  : state_{std::make_shared<state>(std::move(options))} {
  state_->start(
    spawn_function(system, [shared = state_]() -> job_timer::behavior_type {
      return {[shared](tick) { shared->submit(); }};
    }));
}

periodic_job::~periodic_job() {
  state_->stop();
}

} // namespace inbox::actors
