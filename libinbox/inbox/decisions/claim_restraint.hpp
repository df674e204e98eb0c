#pragma once

#include <algorithm>

#include "inbox/decisions/expiry.hpp"

namespace inbox {

/// Whether a crash would harm the job although it has not started. A row cannot
/// tell a claim from a start, so a job on its last attempt would become a dead
/// letter, and one with a deadline would no longer expire.
inline bool must_start_at_once(const delivery& job) {
  return is_last_attempt(job)
         || expiry_of(job).value_or(std::nullopt) >= job.claimed_at();
}

/// Decides when a queue claims only for workers that are free: while its jobs
/// must start at once, and while its handlers are stuck. No I/O and no clock.
class claim_restraint {
public:
  /// Jobs go back if all workers are busy and no call has ended for this long.
  static constexpr duration stall_time = 1s;

  explicit claim_restraint(const subscription_settings& settings) noexcept
    : is_permanent_{settings.max_attempts == 1U
                    || settings.expires_after.has_value()} {}

  [[nodiscard]] bool applies() const noexcept {
    return is_permanent_ || is_stalled_ || jobs_left_ > 0;
  }

  /// A claim has brought such a job, at that position among the waiting jobs.
  void on_urgent_job(std::size_t position) noexcept {
    constexpr std::size_t margin = 16; // for others of its kind
    jobs_left_ = std::max(jobs_left_, position + margin);
  }

  void on_calls_ended(std::size_t count, instant now) noexcept {
    jobs_left_ -= std::min(jobs_left_, count);
    is_stalled_ = false;
    on_progress(now);
  }

  /// A worker is free, or has got a job.
  void on_progress(instant now) noexcept { next_check_ = now + stall_time; }

  void on_stall(instant now) noexcept {
    is_stalled_ = true;
    on_progress(now);
  }

  /// The workers count as stuck if none is free by then.
  [[nodiscard]] instant next_check() const noexcept { return next_check_; }

private:
  bool is_permanent_;
  bool is_stalled_ = false;
  std::size_t jobs_left_ = 0;
  instant next_check_{};
};

} // namespace inbox
