#pragma once

#include <functional>
#include <mutex>
#include <vector>

#include "inbox/actors/caf.hpp"

namespace inbox::actors {

/// Passes calls from any thread to an actor, with one `tick` for all that have
/// accumulated. Once it is closed, it may outlive the actor's system.
class posted_calls {
public:
  /// Keeps `actor` alive. While it is null, calls wait.
  void send_to(caf::actor actor) {
    const std::lock_guard lock{mutex_};
    if (is_closed_)
      return;
    actor_.swap(actor);
    if (actor_ && !calls_.empty())
      tell_anonymously(actor_, tick{});
  }

  void post(std::function<void()> call) {
    const std::lock_guard lock{mutex_};
    if (is_closed_)
      return;
    calls_.push_back(std::move(call));
    if (actor_ && calls_.size() == 1)
      tell_anonymously(actor_, tick{});
  }

  /// The actor calls this for each `tick`.
  /// @returns whether there was a call.
  bool run() {
    std::unique_lock lock{mutex_};
    const auto calls = std::exchange(calls_, {});
    lock.unlock();
    for (const auto& call : calls)
      call();
    return !calls.empty();
  }

  /// Drops waiting and later calls.
  void close() {
    std::unique_lock lock{mutex_};
    is_closed_ = true;
    const auto calls = std::exchange(calls_, {});
    const auto actor = std::exchange(actor_, nullptr);
    lock.unlock(); // releasing the last handle runs the actor's clean-up
  }

private:
  std::mutex mutex_;
  std::vector<std::function<void()>> calls_;
  caf::actor actor_;
  bool is_closed_ = false;
};

} // namespace inbox::actors
