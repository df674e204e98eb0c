#pragma once

#include <memory>
#include <mutex>
#include <vector>

#include "inbox/values/error.hpp"

namespace inbox::detail {

/// The connections of a sink that no batch is using. Any thread.
/// @tparam Connection has `expected<void> open(...)` and `bool is_open()`.
template <class Connection>
class idle_connections {
public:
  /// An idle connection, or else a new one that is opened with the arguments.
  template <class... Arguments>
  expected<std::unique_ptr<Connection>> borrow(const Arguments&... arguments) {
    if (auto idle = take())
      return idle;
    auto fresh = std::make_unique<Connection>();
    return fresh->open(arguments...).transform([&] {
      return std::move(fresh);
    });
  }

  /// @pre no reply is outstanding on it.
  void put_back(std::unique_ptr<Connection> connection) {
    const std::lock_guard lock{mutex_};
    idle_.push_back(std::move(connection));
  }

  /// Closes all of them. When one connection has failed, the others lead to the
  /// same server, and each would cost a time-out.
  void clear() {
    const std::lock_guard lock{mutex_};
    idle_.clear();
  }

private:
  /// @returns the most recently used connection that is still open, or null.
  std::unique_ptr<Connection> take() {
    const std::lock_guard lock{mutex_};
    while (!idle_.empty()) {
      auto last = std::move(idle_.back());
      idle_.pop_back();
      if (last->is_open())
        return last;
    }
    return nullptr;
  }

  std::mutex mutex_;
  std::vector<std::unique_ptr<Connection>> idle_;
};

} // namespace inbox::detail
