#pragma once

#include <algorithm>
#include <atomic>
#include <cstddef>
#include <memory>
#include <vector>

#include "inbox/values/time.hpp"

namespace inbox::actors {

/// Between a queue's claimer and who looks for rows in its place. Any thread.
struct queue_watch {
  std::atomic<bool> is_quiet{false}; ///< the claimer waits for rows
  std::atomic<bool> is_kept{false};  ///< somebody looks each poll interval
};

/// Whose turn it is to be looked for. Keeps its watches from the first `keep`
/// to `leave` or its end. They are numbered as they were added. Not
/// thread-safe.
class due_poller {
public:
  due_poller() = default;
  ~due_poller() { leave(); }
  due_poller(const due_poller&) = delete;
  due_poller& operator=(const due_poller&) = delete;

  void add(duration interval, std::shared_ptr<queue_watch> watch) {
    early_ = std::min(early_, interval / 8);
    turns_.push_back({interval, std::move(watch), {}});
  }

  /// Each turn comes an interval from now.
  void keep(instant now) {
    for (auto& t : turns_) {
      t.at = now + t.interval;
      t.watch->is_kept = true;
    }
  }

  /// The claimers may sleep for long by now.
  void leave() noexcept {
    for (const auto& t : turns_)
      t.watch->is_kept = false;
  }

  /// The next turn, if it comes before that.
  instant next(instant latest) const noexcept {
    for (const auto& t : turns_)
      latest = std::min(latest, t.at);
    return latest;
  }

  /// Those whose turn has come, and with them those whose turn is near, so that
  /// intervals which are nearly the same share their trips. Busy ones are left
  /// out, since they look for themselves. Their next turns count from now.
  std::vector<std::size_t> take_turns(instant now) {
    std::vector<std::size_t> quiet;
    if (next(instant::max()) > now)
      return quiet;
    for (std::size_t i = 0; i < turns_.size(); ++i) {
      auto& t = turns_[i];
      if (t.at > now + early_)
        continue;
      t.at = now + t.interval;
      if (t.watch->is_quiet)
        quiet.push_back(i);
    }
    return quiet;
  }

private:
  struct turn {
    duration interval;
    std::shared_ptr<queue_watch> watch;
    instant at;
  };

  std::vector<turn> turns_;
  duration early_ = 1s; ///< a turn may be taken so much before its time
};

} // namespace inbox::actors
