#pragma once

#include <map>
#include <mutex>
#include <utility>
#include <vector>

#include "inbox/actors/nodes/wire.hpp"

namespace inbox::actors {

/// The latest progress of each call that a node has not sent yet. Thread-safe.
class pending_progress {
public:
  void put(call_number call, job_progress progress) {
    const std::lock_guard lock{mutex_};
    latest_[call] = std::move(progress);
  }

  std::vector<call_progress> take() {
    const std::lock_guard lock{mutex_};
    std::vector<call_progress> reports;
    for (auto& [call, progress] : std::exchange(latest_, {}))
      reports.push_back({.call = call, .progress = std::move(progress)});
    return reports;
  }

private:
  std::mutex mutex_;
  std::map<call_number, job_progress> latest_;
};

} // namespace inbox::actors
