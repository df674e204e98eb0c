#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace inbox {

/// Why the ready jobs of a queue do not start.
enum class wait_reason : std::uint8_t {
  none,              ///< No job has been ready for a minute.
  paused,            ///< The queue is paused.
  no_service,        ///< There is no running job, and no heartbeat.
  workers,           ///< Workers are too few, stuck, or cannot take jobs.
  concurrency_limit, ///< `most_at_once`
  rate_limit,        ///< `most_a_minute`
  blocked,           ///< An earlier job of their key or FIFO group comes first.
};

/// The names of the reasons in metrics and JSON, in the enumeration's order.
inline constexpr std::array<std::string_view, 7> wait_reason_names{
  "none",       "paused", "no_service", "workers", "concurrency_limit",
  "rate_limit", "blocked"};

/// The reason's name.
constexpr std::string_view to_string(wait_reason reason) {
  return wait_reason_names.at(static_cast<std::size_t>(reason));
}

/// What the caller of `admin::explain_wait` has counted, as by `admin::stats`.
struct queue_backlog {
  std::uint64_t ready = 0;   ///< Jobs that are due and not claimed.
  std::uint64_t running = 0; ///< Claimed jobs.
  /// Without it, all ready jobs count as having waited for long.
  std::optional<double> oldest_ready_seconds{};
  bool is_served = false; ///< A service runs, even if it has no heartbeat.
};

/// What `admin::explain_wait` finds.
struct wait_report {
  wait_reason reason = wait_reason::none; ///< Why ready jobs wait.
  /// The running jobs, and the ready jobs that further workers could start.
  /// Under a rate limit it is an estimate.
  std::uint64_t runnable = 0;
  /// Names the limit or the blocking job, if that is the reason.
  std::string cause{};
  /// The caller's count of running jobs, or more if the keys have more.
  std::uint64_t running = 0;
};

} // namespace inbox
