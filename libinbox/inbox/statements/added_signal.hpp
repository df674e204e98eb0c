#pragma once

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "inbox/statements/lent_client.hpp"

namespace inbox {

/// Passes events to the listeners of their topic. Thread-safe.
template <class Event>
class event_signal {
public:
  /// Called on any thread. It must not block.
  using listener = std::function<void(const Event&)>;

  /// The listener is called until the result is dropped, which this outlives.
  [[nodiscard]] std::shared_ptr<void> listen(listener on_event,
                                             std::string topic = {}) {
    std::unique_lock lock{mutex_};
    const auto entry = listeners_.emplace(std::move(topic),
                                          std::move(on_event));
    ++count_;
    lock.unlock();
    return {this, [this, entry](void*) { remove(entry); }};
  }

  /// Without listeners, this costs one atomic load.
  void notify(const Event& event, const std::string& topic = {}) const {
    if (count_ == 0)
      return;
    const std::scoped_lock lock{mutex_};
    for (auto [at, end] = listeners_.equal_range(topic); at != end; ++at)
      at->second(event);
  }

  [[nodiscard]] bool has_listener(const std::string& topic) const {
    const std::scoped_lock lock{mutex_};
    return listeners_.contains(topic);
  }

private:
  using listeners = std::multimap<std::string, listener>;

  void remove(listeners::iterator entry) {
    const std::scoped_lock lock{mutex_};
    listeners_.erase(entry);
    --count_;
  }

  std::atomic<std::size_t> count_{0};
  mutable std::mutex mutex_;
  listeners listeners_;
};

/// Tells the parts of this process of the jobs that it adds.
using added_signal = event_signal<added_rows>;

/// Reports the jobs that this process writes outside its services, often in a
/// transaction that has yet to commit. It does not name their database.
added_signal& expected_jobs();

} // namespace inbox
