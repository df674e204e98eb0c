#pragma once

#include <functional>
#include <map>
#include <mutex>

#include "inbox/statements/lent_client.hpp"

namespace inbox {

/// Tells the parts of this process of the jobs that it adds. Thread-safe.
class added_signal {
public:
  using listener = std::function<void(const added_rows&)>;

  /// @param owner identifies the listener for `remove`.
  void add(const void* owner, listener on_added) {
    const std::scoped_lock lock{mutex_};
    listeners_[owner] = std::move(on_added);
  }
  void remove(const void* owner) {
    const std::scoped_lock lock{mutex_};
    listeners_.erase(owner);
  }
  void notify(const added_rows& rows) const {
    const std::scoped_lock lock{mutex_};
    for (const auto& [owner, on_added] : listeners_)
      on_added(rows);
  }

private:
  mutable std::mutex mutex_;
  std::map<const void*, listener> listeners_;
};

/// Reports the jobs that this process writes outside its services, often in a
/// transaction that has yet to commit. It does not name their database.
added_signal& expected_jobs();

} // namespace inbox
