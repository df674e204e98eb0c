#pragma once

#include <stop_token>

#include "inbox/actors/runtime/call_later.hpp"
#include "inbox/actors/runtime/spawn_function.hpp"
#include "inbox/actors/sessions/session_protocol.hpp"

namespace inbox::actors {

/// Tells steps that their time-out has passed. Thread-safe.
class step_timer {
public:
  using timer_actor = interface<caf::result<void>(call_later)>;

  explicit step_timer(caf::actor_system& system)
    : actor_{spawn_function(system, []() -> timer_actor::behavior_type {
        return {[](const call_later& due) { due.call(); }};
      })} {}

  /// Its owner monitors and stops it.
  [[nodiscard]] const timer_actor& actor() const noexcept { return actor_; }

  void stop_after(duration timeout, std::stop_source step) const {
    tell_anonymously_after(
      actor_, std::min(timeout, max_delay),
      call_later{[step]() mutable { step.request_stop(); }});
  }

private:
  timer_actor actor_;
};

} // namespace inbox::actors
