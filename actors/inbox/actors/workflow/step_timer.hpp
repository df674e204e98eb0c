#pragma once

#include <map>
#include <mutex>
#include <stop_token>

#include "inbox/actors/runtime/spawn_function.hpp"
#include "inbox/actors/sessions/session_protocol.hpp"

namespace inbox::actors {

/// Tells steps that their time-out has passed. Thread-safe.
class step_timer {
public:
  using timer_actor = interface<caf::result<void>(tick)>;

  explicit step_timer(caf::actor_system& system)
    : actor_{spawn_function(
      system, [shared = deadlines_]() -> timer_actor::behavior_type {
        return {[shared](tick) { shared->stop_first(); }};
      })} {}

  /// Its owner monitors and stops it.
  [[nodiscard]] const timer_actor& actor() const noexcept { return actor_; }

  void stop_after(duration timeout, std::stop_source step) const {
    const std::scoped_lock lock{deadlines_->mutex};
    deadlines_->steps.emplace(
      std::chrono::steady_clock::now() + std::min(timeout, max_delay),
      std::move(step));
    tell_anonymously_after(actor_, std::min(timeout, max_delay), tick{});
  }

private:
  struct deadlines {
    /// Each tick belongs to the earliest deadline.
    void stop_first() {
      std::unique_lock lock{mutex};
      const auto first = steps.extract(steps.begin());
      lock.unlock();
      first.mapped().request_stop();
    }

    std::mutex mutex;
    std::multimap<instant, std::stop_source> steps;
  };

  std::shared_ptr<deadlines> deadlines_ = std::make_shared<deadlines>();
  timer_actor actor_;
};

} // namespace inbox::actors
