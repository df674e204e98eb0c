#pragma once

#include <functional>
#include <map>
#include <mutex>

#include "inbox/statements/driver.hpp"

namespace inbox::actors {

/// Wakes the queues whose jobs this process has just added. Thread-safe.
class added_signal {
public:
  using listener = std::function<void(const added_rows&)>;

  /// @param owner identifies the listener for `remove`.
  void add(const void* owner, listener on_added) {
    const std::lock_guard lock{mutex_};
    listeners_[owner] = std::move(on_added);
  }
  void remove(const void* owner) {
    const std::lock_guard lock{mutex_};
    listeners_.erase(owner);
  }
  void notify(const added_rows& rows) const {
    const std::lock_guard lock{mutex_};
    for (const auto& [owner, on_added] : listeners_)
      on_added(rows);
  }

private:
  mutable std::mutex mutex_;
  std::map<const void*, listener> listeners_;
};

} // namespace inbox::actors
