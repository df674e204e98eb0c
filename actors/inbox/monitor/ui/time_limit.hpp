#pragma once

#include <atomic>
#include <functional>
#include <stop_token>
#include <thread>

#include "inbox/actors/pass_time.hpp"
#include "inbox/statements/driver.hpp"

namespace inbox::actors {

/// Breaks a session off once its time is over, or when somebody else says so.
/// The session outlives this.
class time_limit {
public:
  time_limit(connection& on, duration at_most, const std::stop_token& stop)
    : told_{stop, [&on] { on.interrupt(); }},
      thread_{[this, &on, at_most](const std::stop_token& is_over) {
        if (!pass_time(at_most, is_over))
          return;
        has_passed_ = true;
        on.interrupt();
      }} {}

  bool has_passed() const noexcept { return has_passed_; }

private:
  std::atomic<bool> has_passed_{false};
  std::stop_callback<std::function<void()>> told_;
  std::jthread thread_;
};

} // namespace inbox::actors
