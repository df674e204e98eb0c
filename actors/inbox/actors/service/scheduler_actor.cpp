#include "inbox/actors/service/scheduler_actor.hpp"

#include <map>
#include <numeric>
#include <set>

namespace inbox::actors {

namespace {

class scheduler_state {
public:
  using interface_type = scheduler_actor;
  static inline const char* name = "inbox.scheduler";

  explicit scheduler_state(scheduler_actor::pointer self) : self_{self} {}

  scheduler_actor::behavior_type start(scheduler_settings settings) {
    settings_ = std::move(settings);
    retry_at_.resize(settings_.schedules.size());
    tell(self_, scheduler_actor{self_}, check_schedules{});
    return {
      [this](check_schedules) { advance(); },
      [this](const schedule_ran& result) { on_ran(result); },
      [this](tick) { on_timer(); },
    };
  }

private:
  /// Timers run on the steady clock, and the wall clock may be set meanwhile.
  static constexpr duration longest_wait = 1min;
  static constexpr duration retry_delay = 1s;

  void on_timer() {
    timers_.erase(timers_.begin());
    advance();
  }

  void advance() {
    auto wait = longest_wait;
    for (const auto i : by_last_failure()) {
      if (std::ranges::count(busy_pools_, pool_of(i)) > 0)
        continue;
      if (const auto left = time_left(i); left > duration::zero())
        wait = std::min(wait, left);
      else
        run(i);
    }
    arm(wait);
  }

  /// So schedules that keep failing cannot starve the others.
  std::vector<std::size_t> by_last_failure() const {
    std::vector<std::size_t> order(retry_at_.size());
    std::ranges::iota(order, std::size_t{0});
    std::ranges::sort(order, {}, [this](std::size_t schedule) {
      return std::pair{retry_at_[schedule], schedule};
    });
    return order;
  }

  const session_pool& pool_of(std::size_t schedule) const {
    return settings_.schedules[schedule].pool;
  }

  duration time_left(std::size_t schedule) const {
    const auto until_slot = settings_.schedules[schedule].next
                            - settings_.clock();
    return std::max(until_slot, std::chrono::ceil<duration>(
                                  retry_at_[schedule] - steady_now(self_)));
  }

  /// CAF keeps a delayed message until it is due, so a timer for every
  /// `check_schedules` would pile up.
  void arm(duration wait) {
    const auto due = steady_now(self_) + wait;
    if (!timers_.empty() && *timers_.begin() <= due + 1ms)
      return;
    timers_.insert(due);
    tell_after(self_, scheduler_actor{self_}, wait, tick{});
  }

  void run(std::size_t schedule) {
    busy_pools_.push_back(pool_of(schedule));
    auto job = [me = scheduler_actor{self_}, schedule,
                run = settings_.schedules[schedule].run](connection* database,
                                                         const failure* why) {
      tell_anonymously(me,
                       schedule_ran{.schedule = schedule,
                                    .next = database ? run(*database)
                                                     : std::unexpected(*why)});
    };
    tell(self_, pool_of(schedule), do_job{.job = std::move(job)});
  }

  void on_ran(const schedule_ran& result) {
    std::erase(busy_pools_, pool_of(result.schedule));
    settings_.times->on_ran(result.schedule, result.next);
    if (result.next) {
      settings_.schedules[result.schedule].next = *result.next;
      logged_.erase(result.schedule);
      contended_.erase(result.schedule);
    } else {
      retry_at_[result.schedule] = steady_now(self_) + retry_delay;
      log_failure(result.schedule, result.next.error());
    }
    advance();
  }

  /// Logs an outage once, and a rejection once. A conflict means that another
  /// process was faster, and so may the first lock.
  void log_failure(std::size_t schedule, const failure& why) {
    if (why.code() == errc::busy && contended_.insert(schedule).second)
      return;
    if (why.code() != errc::conflict && why.code() != errc::closed
        && logged_[schedule].insert(why.is_retryable()).second)
      settings_.log(
        {.level = log_level::warning,
         .text
         = "could not enqueue a scheduled job; retrying until it succeeds",
         .fields = {{"error", why.to_string()}}});
  }

  scheduler_actor::pointer self_;
  scheduler_settings settings_;
  std::vector<instant> retry_at_;                ///< by schedule
  std::map<std::size_t, std::set<bool>> logged_; ///< `is_retryable` of each
  std::set<std::size_t> contended_;              ///< They have met a lock.
  std::multiset<instant> timers_;                ///< when the armed ones fire
  std::vector<session_pool> busy_pools_;
};

} // namespace

scheduler_actor spawn_scheduler(caf::actor_system& system,
                                scheduler_settings settings) {
  return spawn_state<scheduler_state>(system, std::move(settings));
}

} // namespace inbox::actors
