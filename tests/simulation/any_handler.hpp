#pragma once

#include "inbox/actors/workers/call_ends.hpp"
#include "server.hpp"
#include "virtual_system.hpp"

namespace inbox::simulation {

/// What a run has for all of its processes.
struct surroundings {
  virtual_system& time;
  server& with;
  chance& any;
  std::uint32_t sessions = 4;
  bool one_writer = false;

  /// The true time of day.
  time_point wall() const {
    return time_point{std::chrono::sys_days{std::chrono::year{2026} / 1 / 1}}
           + time.now();
  }
  /// What a message to the database takes, or its answer.
  duration way() const { return any.within(any.comes(5) ? 500ms : 2ms); }
};

/// A process' handler: it takes any time and answers anything.
class any_handler : public std::enable_shared_from_this<any_handler> {
public:
  /// Why a call has been asked to end, if it was.
  using asked = std::function<stop_reason()>;
  using listener = std::function<void(actors::call_end)>;

  explicit any_handler(surroundings& in) : in_{in} {}

  /// Calls it. `ends` hears of the end, unless the process has died.
  void call(shared_delivery row, asked why, listener ends);
  void die() { dead_ = true; }
  bool is_dead() const noexcept { return dead_; }

private:
  struct running {
    shared_delivery row;
    asked why;
    listener ends;
    duration left;
    bool listens; ///< ends when it is asked to
  };

  void go_on(running c);
  void end(const running& c);
  duration any_time();
  handled any_answer();

  surroundings& in_;
  bool dead_ = false;
};

} // namespace inbox::simulation
