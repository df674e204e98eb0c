#pragma once

#include <atomic>
#include <mutex>
#include <set>

#include "inbox/steps/detail/typed_actor.hpp"

namespace inbox::detail {

/// One kind of typed actor, as this build of the program knows it. Thread-safe.
class actor_type {
public:
  explicit actor_type(actor_behavior behavior);

  [[nodiscard]] const actor_behavior& behavior() const noexcept {
    return behavior_;
  }
  /// Null if the type takes no message of that name.
  [[nodiscard]] const named_handler* find(std::string_view name) const;
  /// Differs between builds whose messages, fields or versions differ.
  [[nodiscard]] const std::string& fingerprint() const noexcept {
    return fingerprint_;
  }
  /// Differs between processes.
  [[nodiscard]] const std::string& instance() const noexcept {
    return instance_;
  }
  /// True once for each of the first 100 subjects, which keeps the log short.
  [[nodiscard]] bool is_news(const std::string& subject) const;

  /// Whether a handler has ever waited for the reply of another actor.
  [[nodiscard]] bool has_blocking_asks() const noexcept {
    return has_blocking_asks_;
  }
  void note_blocking_ask() const noexcept { has_blocking_asks_ = true; }

  void note_turn() const noexcept {
    has_run_.store(true, std::memory_order_relaxed);
  }
  /// Whether an actor has had a turn since the last call.
  [[nodiscard]] bool has_run() const noexcept {
    return has_run_.exchange(false);
  }

  void note_code_wait() const noexcept { waited_at_ = instant::clock::now(); }
  /// Begins with `instance`. It changes while this process leaves actors to
  /// other code, and for some seconds more, in which those commits end.
  [[nodiscard]] std::string code_wait_mark() const;

private:
  mutable std::atomic<instant> waited_at_{};
  mutable std::atomic<bool> has_run_{false};
  mutable std::atomic<bool> has_blocking_asks_{false};
  actor_behavior behavior_;
  std::string fingerprint_;
  std::string instance_;
  mutable std::mutex mutex_;
  mutable std::set<std::string> logged_;
};

} // namespace inbox::detail
