#pragma once

#include <atomic>

#include "inbox/decisions/settle.hpp"

namespace inbox {

/// Whether every earlier attempt ended without an outcome, and that has
/// happened twice or leaves the job at most two attempts.
inline bool is_prime_suspect(const delivery& job) {
  const auto& queue = job.of();
  const auto& jobs = queue.description;
  const auto history = jobs.position(column_role::history);
  if (!history || *history >= job.columns().size()
      || !job.columns().at(*history).as_octets().value_or("").empty()
      || jobs.has_custom(event::retry) || jobs.has_custom(event::retry_after))
    return false;
  const auto attempt = job.attempt().value_or(1);
  const auto limit = attempt_limit(job);
  return attempt > 2 || (attempt == 2 && limit && *limit <= 3);
}

/// Lets such a job run alone where connections hold the jobs. It waits for the
/// running jobs and then keeps others out, each for up to one lease.
/// `keeps_out` is thread-safe; the caller serializes the rest.
class suspect_gate {
public:
  /// Whether another job is to run alone. @param job zero for a new claim.
  bool keeps_out(delivery_number job, instant now) const noexcept {
    return job != suspect_ && now < until_.load();
  }

  /// @returns false if the job has to go back to its queue.
  bool admit(const delivery& job, instant now) {
    if (keeps_out(job.number(), now))
      return false;
    if (job.number() != suspect_ && !over_cap(job) && is_prime_suspect(job)) {
      suspect_ = job.number();
      on_start(job, now);
    }
    return true;
  }

  /// Whether the job is to wait while others run.
  bool is_alone(const delivery& job, instant now) const noexcept {
    return job.number() == suspect_ && now < until_.load();
  }

  void on_start(const delivery& job, instant now) {
    if (job.number() == suspect_)
      until_ = now + job.of().lease();
  }

  void on_end(const delivery& job) {
    if (job.number() == suspect_)
      until_ = instant{};
  }

private:
  std::atomic<delivery_number> suspect_{0};
  std::atomic<instant> until_{instant{}};
};

} // namespace inbox
