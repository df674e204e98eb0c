#pragma once

#include <condition_variable>
#include <mutex>
#include <optional>
#include <utility>
#include <vector>

#include "inbox/decisions/session_book.hpp"
#include "inbox/statements/driver.hpp"

namespace inbox::actors {

/// Idle connections of a pool that a thread can take without sending a message.
/// Handing a short statement to a connection's thread and back costs as much as
/// the statement. The pool counts these as lent, and recalls them when it has
/// requests. Thread-safe.
class parked_connections {
public:
  struct loan {
    loan_number number = 0;
    std::weak_ptr<connection> database;
  };

  /// Waits briefly while the pool has nothing else to lend. A request would
  /// take the next connection from a thread that then had to request one too.
  std::optional<loan> take() {
    std::unique_lock lock{mutex_};
    changed_.wait_for(lock, 10ms,
                      [this] { return !parked_.empty() || !is_exhausted_; });
    if (parked_.empty())
      return std::nullopt;
    auto last = std::move(parked_.back());
    parked_.pop_back();
    return last;
  }

  /// @returns false when the pool needs it: the caller then ends the loan.
  bool park(loan idle) {
    std::unique_lock lock{mutex_};
    if (is_wanted_)
      return false;
    parked_.push_back(std::move(idle));
    lock.unlock();
    changed_.notify_one();
    return true;
  }

  /// Takes up to `wanted` loans back. If there are fewer, nothing can be parked
  /// until the next call.
  std::vector<loan_number> recall(std::size_t wanted) {
    const std::lock_guard lock{mutex_};
    std::vector<loan_number> recalled;
    for (; recalled.size() < wanted && !parked_.empty(); parked_.pop_back())
      recalled.push_back(parked_.back().number);
    is_wanted_ = recalled.size() < wanted;
    return recalled;
  }

  /// What the pool's state is after it has served its requests.
  void update(bool has_requests, bool is_exhausted) {
    const std::lock_guard lock{mutex_};
    is_wanted_ = is_wanted_ && has_requests;
    if (std::exchange(is_exhausted_, is_exhausted) && !is_exhausted)
      changed_.notify_all();
  }

private:
  std::mutex mutex_;
  std::condition_variable changed_;
  std::vector<loan> parked_;
  bool is_wanted_ = false;
  bool is_exhausted_ = false; ///< every connection is lent or parked
};

} // namespace inbox::actors
