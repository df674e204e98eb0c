#pragma once

#include <condition_variable>
#include <mutex>
#include <stop_token>

#include "inbox/values/time.hpp"

namespace inbox {

/// Keeps this thread waiting for so long, or until it is told to stop.
/// @returns false when it was told.
inline bool pass_time(duration span, const std::stop_token& stop) {
  std::mutex mutex;
  std::unique_lock lock{mutex};
  std::condition_variable_any{}.wait_for(lock, stop, span,
                                         [] { return false; });
  return !stop.stop_requested();
}

} // namespace inbox
