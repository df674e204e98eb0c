#pragma once

#include <array>
#include <set>

#include "inbox/actors/writer/write_request.hpp"

namespace inbox::actors {

/// Decides which requests share a transaction, and what follows a failure. No
/// I/O; not thread-safe.
///
/// Requests are written in order of arrival. After an error, batches shrink
/// until it is known which request caused it. A refused request fails alone. A
/// locked one is set aside and tried again. Meanwhile it holds back the
/// requests that share a key with it, or its whole queue unless the lock is on
/// a key. Requests that wait past their deadline are removed.
class write_backlog {
public:
  /// At most one transaction of each kind runs at a time.
  enum class kind : std::uint8_t {
    shared,  ///< Many requests. It does not wait for locks.
    waiting, ///< One request, which waits a second at most for a lock.
    retry,   ///< One request that was set aside. It does not wait for locks.
  };

  struct batch {
    kind mode = kind::shared;
    write_requests requests{};
    duration lock_wait{};
  };

  /// @param lock_timeout how long a locked request is tried again.
  /// @param longest_hold how long a request waits behind locked ones.
  write_backlog(duration lock_timeout, duration longest_hold)
    : lock_timeout_{lock_timeout}, longest_hold_{longest_hold} {}

  void add(write_request request, instant now);

  /// Removes the waiting requests whose time is up. Those that have met a lock,
  /// or were held back by one, have `held_since`.
  write_requests take_overdue(instant now);

  /// A transaction to start now. Call it until it returns nothing.
  std::optional<batch> next(instant now);

  /// @returns the requests for which this result is final.
  write_requests finish(batch ended, const std::optional<write_failure>& error,
                        instant now);

  /// When a request that was set aside can be tried again, or one is overdue.
  std::optional<instant> next_due() const;

  /// Whether `next` would look at a new request.
  bool has_new_work() const {
    return !ready_.empty() && !paused_until_ && !is_running(kind::shared);
  }

  /// Removes every request that is not in a transaction.
  write_requests take_all();

private:
  /// A request outside the shared transactions, which later ones may wait for.
  struct hold {
    std::uint64_t number = 0;
    std::vector<std::size_t> keys;
    write_requests request; ///< empty while it is being written
    instant since;
    instant due;
  };

  bool is_running(kind mode) const {
    return running_[static_cast<std::size_t>(mode)];
  }
  batch start(kind mode, write_requests requests);
  std::optional<batch> next_retry(instant now);
  std::optional<instant> next_retry_due() const;
  void take_back_skipped(write_requests& requests, instant now);
  write_requests take_ready(instant now);
  bool hold_back(write_request& request, instant now);
  hold& add_hold(const write_request& request, bool holds_queue, instant now);
  void review_held_back();
  write_requests isolate(write_requests requests, const write_failure& error,
                         instant now);

  static constexpr std::size_t max_rows = 1000;

  duration lock_timeout_;
  duration longest_hold_;
  instant next_overdue_ = instant::max(); ///< No request is overdue before.
  write_requests ready_;
  /// Set while `ready_` has only requests that were just skipped.
  std::optional<instant> paused_until_;
  write_requests held_back_;
  std::list<hold> holds_;
  /// Hashes of the keys of `holds_` and `held_back_`. A collision only delays.
  std::set<std::size_t> held_keys_;
  std::array<bool, 3> running_{};
  std::size_t batch_size_ = max_rows; ///< in requests
  std::uint64_t last_number_ = 0;
};

} // namespace inbox::actors
