#pragma once

#include <atomic>
#include <functional>

#include "inbox/actors/runtime/shared_slot.hpp"
#include "inbox/statements/claim_start.hpp"
#include "inbox/values/time.hpp"

namespace inbox::actors {

/// A producer has added a job: check now, ahead of the poll.
struct wake {
  using local = void;
};

/// Wakes a queue after that time. Thread-safe.
using waker = std::function<void(duration)>;

/// Queues of one table that are woken together claim so far apart (B44).
inline constexpr duration stagger = 2ms;

/// What a claimer and its table's lookout know of each other. Thread-safe.
struct queue_watch {
  std::atomic<bool> is_quiet{false}; ///< The claimer waits for jobs.
  std::atomic<bool> is_kept{false};  ///< A lookout polls in its place.
  std::atomic<instant> found_at{};   ///< when a claim last brought jobs
  shared_slot<const claim_start> start;
};

} // namespace inbox::actors
