#pragma once

#include <unordered_map>

#include "inbox/actors/workers/key_limits.hpp"
#include "inbox/decisions/in_work.hpp"

namespace inbox::actors {

/// Follows the claimed jobs of a queue through its limits, without blocking.
/// Kept by the supervisor alone.
class limit_gate {
public:
  explicit limit_gate(std::shared_ptr<key_limits> limits)
    : limits_{std::move(limits)} {}

  void on_arrived(const delivery& job) {
    if (auto key = key_limits::key_of(job)) {
      limits_->on_waiting(*key);
      jobs_.emplace(job.number(), limited_job{.key = std::move(*key)});
    }
  }

  /// A job that is refused counts as ended.
  in_work::admission admit(const delivery& job) {
    using enum in_work::admission;
    const auto found = jobs_.find(job.number());
    if (found == jobs_.end() || found->second.permit)
      return granted;
    const auto admitted = limits_->admit(found->second.key,
                                         found->second.permit);
    if (admitted == refused)
      on_end(job.number());
    return admitted;
  }

  /// The answer for a job that was refused.
  [[nodiscard]] handled put_off(const delivery& job) const {
    return limits_->put_off(job);
  }

  void on_start(delivery_number job) {
    if (const auto found = jobs_.find(job); found != jobs_.end())
      if (auto& permit = found->second.permit)
        limits_->on_start(found->second.key, *permit);
  }

  /// Only the first call for a job counts.
  void on_end(delivery_number job) {
    if (auto ended = jobs_.extract(job))
      limits_->on_end(ended.mapped().key, std::move(ended.mapped().permit));
  }

private:
  struct limited_job {
    std::string key;
    std::optional<claims::job_permit> permit{};
  };

  std::shared_ptr<key_limits> limits_;
  std::unordered_map<delivery_number, limited_job> jobs_;
};

} // namespace inbox::actors
