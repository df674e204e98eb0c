#pragma once

#include <vector>

#include "inbox/values/time.hpp"

namespace inbox::actors {

/// The timers of one kind that an actor has set. CAF holds a delayed message
/// until its time, so a new one for each deadline would pile up. The actor sets
/// one only if none fires in time, and checks its deadlines when any fires.
class pending_timers {
public:
  /// @returns whether a timer has to be set; never for `instant::max()`.
  [[nodiscard]] bool add(instant due) {
    if (due >= times_.back())
      return false;
    times_.push_back(due);
    return true;
  }

  /// Call it once for each timer that was set.
  void on_fired() { times_.pop_back(); }

private:
  std::vector<instant> times_{instant::max()}; ///< the next one last
};

} // namespace inbox::actors
