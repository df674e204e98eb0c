#pragma once

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>

#include "inbox/values/log.hpp"

namespace inboxctl {

/// The times in which a queue's program cannot be started. That is no row's
/// fault: rows go back as they came, and one call a second tries again. Any
/// thread.
class outage {
public:
  /// How the log speaks of the end of an outage.
  struct wording {
    const char* until;
    const char* over;
  };

  explicit outage(inbox::log_sink log,
                  wording words = {.until = "it starts",
                                   .over = "the program starts again"})
    : log_{std::move(log)}, words_{words} {}

  /// During an outage, waits until the next try is due or `stop` is requested.
  /// @returns whether to try; otherwise the caller gives its rows back.
  bool may_start(const std::stop_token& stop);

  /// The program did not start. Told once an outage.
  void begin(const std::string& queue, const std::string& why);

  /// The program has started.
  void end(const std::string& queue);

  bool lasts() const;

private:
  using steady = std::chrono::steady_clock;

  inbox::log_sink log_;
  wording words_;
  mutable std::mutex guard_;
  std::condition_variable_any changed_;
  std::optional<steady::time_point> next_; ///< Set while it lasts.
};

} // namespace inboxctl
