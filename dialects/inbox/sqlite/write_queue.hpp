#pragma once

#include <chrono>
#include <condition_variable>
#include <deque>
#include <memory>
#include <mutex>

#include "inbox/sqlite/breaker.hpp"

namespace inbox::sqlite {

/// The writers of one database file in this process, in the order in which they
/// came. SQLite lets one write at a time. The others would look again and again
/// whether it has ended; here they wait for their turn. Any thread.
class write_queue {
public:
  using instant = std::chrono::steady_clock::time_point;

  /// The queue of the file behind that path, which all connections of this
  /// process share. A database in memory has a queue of its own.
  static std::shared_ptr<write_queue> of(const char* path);

  /// Waits for the caller's turn.
  /// @returns false when `until` came first, or when `stop` was broken off.
  bool enter(instant until, const breaker& stop);

  /// Ends the turn.
  void leave() noexcept;

private:
  std::mutex mutex_;
  std::condition_variable moved_;
  std::deque<std::uint64_t> waiting_; ///< numbers; the first one has its turn
  std::uint64_t tickets_ = 0;
};

struct queue_leaver {
  void operator()(write_queue* queue) const noexcept { queue->leave(); }
};

/// A turn in a write queue, which ends with this.
using write_turn = std::unique_ptr<write_queue, queue_leaver>;

} // namespace inbox::sqlite
