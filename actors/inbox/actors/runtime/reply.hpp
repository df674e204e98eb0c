#pragma once

// How a thread that is not an actor sends a request and waits for the result.

#include <atomic>
#include <future>
#include <memory>
#include <optional>
#include <shared_mutex>

#include "inbox/actors/caf.hpp"
#include "inbox/values/error.hpp"
#include "inbox/values/time.hpp"

namespace inbox::actors {

/// Travels with a request and carries its result back. Copies share one result.
/// If every copy is dropped, the caller gets `errc::closed`. Thread-safe.
template <class T>
class reply {
public:
  /// Commits to the request: from now on the caller waits without a time limit.
  /// @returns false when the caller has given up, or another copy has begun.
  ///          The request must not run then: what it refers to may be gone.
  bool begin() const { return !is_decided_->exchange(true); }

  /// @pre `begin` returned true.
  void finish(expected<T> result) const {
    promise_->set_value(std::move(result));
  }

  /// Begins and finishes.
  void deliver(expected<T> result) const {
    if (begin())
      finish(std::move(result));
  }

private:
  template <class>
  friend class pending_reply;

  std::shared_ptr<std::promise<expected<T>>> promise_;
  std::shared_ptr<std::atomic<bool>> is_decided_;
};

/// The caller's end of a `reply`.
template <class T>
class pending_reply {
public:
  /// The reply to send with the request. Call it once.
  reply<T> make_reply() {
    reply<T> made;
    made.promise_ = std::make_shared<std::promise<expected<T>>>();
    made.is_decided_ = is_decided_;
    future_ = made.promise_->get_future();
    return made;
  }

  bool is_ready() const {
    return future_.wait_for(duration::zero()) == std::future_status::ready;
  }

  /// @returns nothing when the request has not begun within `at_most`. It will
  ///          then never run.
  std::optional<expected<T>> wait(duration at_most) {
    if (future_.wait_for(at_most) == std::future_status::timeout
        && !is_decided_->exchange(true))
      return std::nullopt;
    try {
      return future_.get();
    } catch (const std::future_error&) {
      return refuse(errc::closed, "the service has stopped");
    }
  }

private:
  std::future<expected<T>> future_;
  std::shared_ptr<std::atomic<bool>> is_decided_
    = std::make_shared<std::atomic<bool>>(false);
};

/// An actor handle for code that may outlive the actor system, such as an
/// abandoned handler. The owner resets it before the system ends. Thread-safe.
template <class Actor>
class guarded_handle {
public:
  void reset(Actor actor = Actor{}) {
    const std::lock_guard lock{mutex_};
    std::swap(actor_, actor);
  }

  /// Null once it was reset. The copy must not outlive the actor system.
  Actor get() const {
    const std::shared_lock lock{mutex_};
    return actor_;
  }

  /// @returns false, and drops the message, once the handle was reset.
  template <class Message>
  bool send(Message message) const {
    const std::shared_lock lock{mutex_};
    if (actor_)
      tell_anonymously(actor_, std::move(message));
    return static_cast<bool>(actor_);
  }

private:
  mutable std::shared_mutex mutex_;
  Actor actor_;
};

} // namespace inbox::actors
