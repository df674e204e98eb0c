#pragma once

#include <atomic>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "inbox/decisions/settle.hpp"
#include "inbox/values/short_id.hpp"

namespace inbox::actors {

/// The jobs of one queue that the control table last listed as cancelled. Such
/// a job must not start if it is claimed, as after the crash of its process.
///
/// The list may be a poll interval old, and the id may belong to a new job by
/// now. So a claimed job is first only held back. It is finished once a later
/// poll still lists it. Thread-safe.
class cancel_requests {
public:
  /// How long a job that is held back waits before it is checked again.
  static constexpr duration hold_time = 100ms;

  /// Replaces the list.
  /// @param ids as `short_id` writes them.
  /// @param expiry when the list stops counting, should polls fail.
  void update(const std::vector<std::string>& ids, instant expiry) {
    const std::lock_guard lock{mutex_};
    std::map<std::string, stage> listed;
    for (const auto& id : ids) {
      const auto before = jobs_.find(id);
      const bool was_claimed = before != jobs_.end()
                               && before->second != stage::listed;
      listed.emplace(id, was_claimed ? stage::confirmed : stage::listed);
    }
    jobs_ = std::move(listed);
    expiry_ = expiry;
    is_empty_ = jobs_.empty();
  }

  /// @returns how a claimed job ends without running; nothing if it may run.
  std::optional<settlement> intercept(const delivery& job) {
    if (is_empty_) // as it nearly always is
      return std::nullopt;
    const std::lock_guard lock{mutex_};
    const auto found = jobs_.find(short_id(job.id()));
    if (found == jobs_.end() || std::chrono::steady_clock::now() >= expiry_)
      return std::nullopt;
    if (found->second == stage::confirmed) {
      found->second = stage::listed;
      return cancel(job).end;
    }
    found->second = stage::held_back;
    auto end = release(job);
    end.delay = hold_time;
    return end;
  }

private:
  enum class stage : std::uint8_t { listed, held_back, confirmed };

  std::atomic<bool> is_empty_{true};
  std::mutex mutex_; ///< guards the members below
  std::map<std::string, stage> jobs_;
  instant expiry_{};
};

} // namespace inbox::actors
