#pragma once

#include <map>
#include <mutex>
#include <string>
#include <utility>

#include "inbox/statements/driver.hpp"

namespace inbox::store {

/// Announcements of a service's own, which it will hear itself. An enqueue
/// wakes its queue, and one write is one wake (C-262).
///
/// Another one's announcement may be taken for ours, and loses no wake by it:
/// they come in the order of their commits, and an enqueue wakes its queue
/// after it has announced. Any thread.
class own_notifications {
public:
  /// Before it is announced; its one queue is woken afterwards in any case.
  void expect(const notification& own) {
    const std::lock_guard lock{mutex_};
    ++due_[key_of(own)];
  }

  /// It was heard, or not announced after all.
  /// @returns whether it was expected.
  bool take(const notification& n) {
    const std::lock_guard lock{mutex_};
    const auto found = due_.find(key_of(n));
    if (found == due_.end())
      return false;
    if (--found->second == 0)
      due_.erase(found);
    return true;
  }

  /// Whoever listens from now on does not hear those before.
  void clear() {
    const std::lock_guard lock{mutex_};
    due_.clear();
  }

private:
  using key = std::pair<std::string, std::string>;
  static key key_of(const notification& n) { return {n.channel, n.payload}; }

  std::mutex mutex_;
  std::map<key, std::uint64_t> due_;
};

} // namespace inbox::store
