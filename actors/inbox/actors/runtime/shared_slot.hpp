#pragma once

#include <memory>
#include <mutex>

namespace inbox::actors {

/// A `shared_ptr` that any thread may read or replace. The atomic one of
/// libstdc++ spins.
template <class T>
class shared_slot {
public:
  std::shared_ptr<T> load() const {
    const std::lock_guard lock{mutex_};
    return value_;
  }

  void store(std::shared_ptr<T> next) {
    const std::lock_guard lock{mutex_};
    std::swap(value_, next);
  }

private:
  mutable std::mutex mutex_;
  std::shared_ptr<T> value_;
};

} // namespace inbox::actors
