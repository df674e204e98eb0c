#pragma once

#include <mutex>

#include "inbox/claims/job_positions.hpp"

namespace inbox::actors {

/// A claimer's policy. Workers that keep their connection claim their next jobs
/// themselves, and so use it too; in other queues the lock is never contended.
class shared_policy {
public:
  shared_policy() = default;
  shared_policy(const claims::claim_policy::settings& options,
                const table& jobs)
    : policy_{options}, columns_{claims::position_columns::of_claim(jobs)} {}

  /// Holds the lock for one expression.
  struct locked {
    std::lock_guard<std::mutex> lock;
    claims::claim_policy* policy;
    claims::claim_policy* operator->() const noexcept { return policy; }
  };
  locked lock() {
    return {.lock = std::lock_guard{mutex_}, .policy = &policy_};
  }

  [[nodiscard]] const claims::claim_policy::settings& options() const noexcept {
    return policy_.options();
  }

  /// See `claim_policy::on_claimed`. @param rows may be null.
  bool on_claimed(const claim_order& order, claims::claim_report report,
                  const shared_rows& rows, instant now) {
    if (rows)
      claims::describe_jobs(*rows, columns_, options(), report);
    return lock()->on_claimed(order, report, now);
  }

private:
  std::mutex mutex_;
  claims::claim_policy policy_{claims::claim_policy::settings{}};
  claims::position_columns columns_;
};

} // namespace inbox::actors
