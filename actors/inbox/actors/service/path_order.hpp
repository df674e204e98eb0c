#pragma once

#include <functional>
#include <list>
#include <map>
#include <string>

namespace inbox::actors {

/// Keeps the order of a queue's requests, which take one of two paths: directly
/// to the writer, or through layers, an outbox or a function. Each path keeps
/// its own order, so a request waits only for earlier ones on the other path.
class path_order {
public:
  /// Calls `start` now, or from `leave`. It must not call back.
  template <class Start>
  void enter(const std::string& queue, bool is_direct, Start start) {
    auto& state = queues_[queue];
    if (state.waiting.empty() && state.admit(is_direct))
      start();
    else
      state.waiting.emplace_back(is_direct, std::move(start));
  }

  /// A request that was started has ended.
  void leave(const std::string& queue) {
    const auto found = queues_.find(queue);
    auto& state = found->second;
    --state.running;
    while (!state.waiting.empty() && state.admit(state.waiting.front().first)) {
      state.waiting.front().second();
      state.waiting.pop_front();
    }
    if (state.running == 0)
      queues_.erase(found);
  }

private:
  struct queue_state {
    bool admit(bool is_direct) {
      if (running > 0 && is_direct != runs_direct)
        return false;
      runs_direct = is_direct;
      ++running;
      return true;
    }

    std::size_t running = 0;
    bool runs_direct = false;
    std::list<std::pair<bool, std::function<void()>>> waiting;
  };

  std::map<std::string, queue_state> queues_;
};

} // namespace inbox::actors
