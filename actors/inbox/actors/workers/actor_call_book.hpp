#pragma once

#include <deque>
#include <map>
#include <mutex>
#include <utility>

#include "inbox/actors/async_handler.hpp"
#include "inbox/decisions/suspects.hpp"

namespace inbox::actors {

/// Shared by the callers of a queue's successive actors.
struct actor_suspects {
  std::mutex mutex;
  suspects jobs;
};

/// One job of a handler actor.
struct actor_call {
  shared_delivery job;
  async_reply reply;
  std::string id;
  instant deadline = instant::max();
  /// The call's result at the deadline, unless something explains it before.
  std::optional<failure> error{};
  bool is_bounced = false; ///< CAF reported that the receiver was down
  bool is_suspect = false;
  bool is_stopping = false; ///< a stop request was sent
  bool has_waited = false;  ///< for a suspect, or as one
};

/// The jobs of one handler actor. Decides which job is sent next, and which one
/// uses an attempt when the actor ends. No I/O; not thread-safe.
class actor_call_book {
public:
  /// By number, in the order they were sent.
  using open_calls = std::map<std::uint64_t, actor_call>;
  using answer_lists = std::map<async_reply, std::vector<async_answer>>;

  /// @param suspects null if the actor is never replaced.
  explicit actor_call_book(std::shared_ptr<actor_suspects> suspects = {})
    : suspects_{std::move(suspects)} {}

  void add(shared_delivery job, async_reply reply);
  /// Opens the next call; null if none may start.
  open_calls::value_type* open_next(instant now);
  /// When a call that waits for a suspect may start after all.
  [[nodiscard]] instant next_change() const noexcept { return next_change_; }
  open_calls& open() noexcept { return open_; }

  /// Only the first result of a call counts.
  void finish(std::uint64_t number, handled result);
  /// Returns one unsent job, or all of them, without using an attempt.
  void release_waiting(const shared_delivery& only = {});
  void release_all();

  /// The actor has ended, and no response names the cause. Returns all jobs
  /// except the one that is to use an attempt; the others become suspects.
  /// @returns that call, or null if the cause is uncertain.
  actor_call* blame();

  bool has_answers() const noexcept { return !answers_.empty(); }
  answer_lists take_answers() { return std::exchange(answers_, {}); }

private:
  void answer(const actor_call& call, handled result);

  std::shared_ptr<actor_suspects> suspects_;
  std::deque<actor_call> waiting_;
  open_calls open_;
  instant next_change_ = instant::max();
  answer_lists answers_;
  std::uint64_t last_number_ = 0;
};

/// The result for a job that returns to its queue without using an attempt.
inline handled actor_unavailable() {
  return refuse(errc::not_started, "the handler actor is not available");
}

} // namespace inbox::actors
