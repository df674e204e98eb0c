#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <utility>
#include <vector>

namespace inbox::actors {

/// When a queue begins to drain. A handler may wait for the reply of a durable
/// actor, so actors are served until the handlers before them have ended.
enum class drain_stage : std::uint8_t {
  jobs,          ///< and workflows
  asking_actors, ///< whose handlers have blocked for a reply
  actors,        ///< and the queue that carries their mail
};

/// Decides which queues of a stopping service drain. No I/O and no clock.
class drain_order {
public:
  /// @param stage may change while the queue runs.
  void add(std::function<drain_stage()> stage) {
    queues_.push_back({.stage = std::move(stage)});
  }

  void put_first(std::size_t queue) {
    if (queue < queues_.size())
      queues_[queue].stage = [] { return drain_stage::jobs; };
  }

  void on_end(std::size_t queue) {
    if (queue < queues_.size())
      queues_[queue].has_ended = true;
  }

  [[nodiscard]] bool is_draining(std::size_t queue) const {
    return queue < queues_.size() && queues_[queue].is_draining;
  }

  /// @returns the positions of the queues that begin to drain now.
  std::vector<std::size_t> advance(bool takes_all) {
    std::vector<drain_stage> stages;
    auto first = drain_stage::actors;
    for (const auto& queue : queues_) {
      stages.push_back(queue.stage());
      first = queue.has_ended ? first : std::min(first, stages.back());
    }
    std::vector<std::size_t> begun;
    for (std::size_t at = 0; at < queues_.size(); ++at)
      if ((takes_all || stages[at] <= first)
          && !std::exchange(queues_[at].is_draining, true))
        begun.push_back(at);
    return begun;
  }

private:
  struct entry {
    std::function<drain_stage()> stage;
    bool is_draining = false;
    bool has_ended = false;
  };

  std::vector<entry> queues_;
};

} // namespace inbox::actors
