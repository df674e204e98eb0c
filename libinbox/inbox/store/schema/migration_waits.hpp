#pragma once

#include <chrono>
#include <thread>

#include "inbox/values/error.hpp"
#include "inbox/values/log.hpp"
#include "inbox/values/time.hpp"

namespace inbox {

/// Logs what a migration waits for: not in its first second, and then whenever
/// the reason changes, or a minute has passed.
class migration_waits {
public:
  /// @param log may be empty.
  migration_waits(log_sink log, std::string table)
    : log_{std::move(log)}, table_{std::move(table)} {}

  void log(log_level level, std::string text) const {
    if (log_)
      log_({.level = level,
            .text = std::move(text),
            .fields = {{"table", table_}}});
  }

  void report(const std::string& reason) {
    const auto now = std::chrono::steady_clock::now();
    if (reason.empty() || now - logged_at_ < (reason == reason_ ? 60s : 1s))
      return;
    logged_at_ = now;
    reason_ = reason;
    log(log_level::warning, "the migration is waiting: " + reason);
  }

  /// A copy that stops repeating after `limit`.
  migration_waits at_most(duration limit) const {
    auto copy = *this;
    copy.deadline_ = std::chrono::steady_clock::now() + limit;
    return copy;
  }

  /// Calls `work` until it returns something other than `errc::busy`.
  template <class Work>
  auto repeat_while_busy(Work work) {
    auto done = work();
    for (duration pause = 10ms; !done && done.error().code() == errc::busy
                                && std::chrono::steady_clock::now() < deadline_;
         pause = std::min<duration>(pause * 2, 500ms)) {
      report(done.error().message());
      std::this_thread::sleep_for(pause);
      done = work();
    }
    return done;
  }

private:
  log_sink log_;
  std::string table_;
  std::string reason_;
  std::chrono::steady_clock::time_point deadline_
    = std::chrono::steady_clock::time_point::max();
  std::chrono::steady_clock::time_point logged_at_
    = std::chrono::steady_clock::now();
};

} // namespace inbox
