#pragma once

#include "inbox/steps/step_tries.hpp"

namespace inbox {

namespace detail {
struct actor_loop;
} // namespace detail

/// One attempt at a workflow. It runs the coroutine from one checkpoint to the
/// next, and leaves it to its caller how a checkpoint commits. One thread at a
/// time.
class workflow_run {
public:
  /// Where `advance` has stopped.
  struct pause {
    /// With an answer, it commits with the settlement, and may be null. Without
    /// one, it must commit under the lease before `on_committed`.
    std::shared_ptr<const step_write> write{};
    std::optional<handled> answer{}; ///< the attempt is over
  };

  /// The arguments outlive this.
  /// @param is_repeated an earlier run of this delivery may have stored a run
  ///        id, which the claimed row does not show.
  workflow_run(const workflow_environment& environment, const context& job,
               bool is_repeated = false);
  ~workflow_run();
  workflow_run(const workflow_run&) = delete;
  workflow_run& operator=(const workflow_run&) = delete;

  /// Runs the user's code. Does not throw.
  pause advance();
  /// Keeps the outcome of the last write for the next `advance`.
  void on_committed(expected<void> outcome) { committed_ = std::move(outcome); }
  /// The run id that this attempt has given its job; empty if it gave none.
  std::string_view started_run() const noexcept {
    return journal_.started_run();
  }

  /// Is used in place of queries, if it is set before the first `advance`.
  std::optional<loaded_run> preloaded;

private:
  friend struct detail::actor_loop;
  friend class steps;
  friend class detail::operation;
  /// Nothing where the coroutine goes on at once.
  using turn = std::optional<pause>;

  turn begin();
  turn call(const delivery& job);
  turn call_first();
  turn call_with_state(const std::string& state);
  turn after_commit();
  turn carry_out();
  turn follow(expected<next_move> move);
  turn restart();
  pause finish();

  pause end(handled answer);
  pause fail(failure why) { return end(tl::make_unexpected(std::move(why))); }
  pause fail_by_database(const failure& why);

  const workflow_environment& environment_;
  const context& job_;
  run_journal journal_;
  step_runner runner_;
  replay replay_;
  workflow_waits waits_;
  workflow_cancel cancel_;
  step_tries tries_;
  std::unique_ptr<steps> steps_;
  std::optional<delivery> restarted_; ///< the job with its new payload
  std::unique_ptr<detail::workflow_call> call_;
  std::coroutine_handle<> suspended_;
  detail::operation* awaited_ = nullptr; ///< lives in the coroutine
  time_point begun_at_;
  std::uint32_t restarts_ = 0;
  bool is_repeated_;
  /// A restart need not end the attempt to reset the count of failed ones.
  bool goes_on_after_failure_ = false;
  std::shared_ptr<const step_write> committing_;
  expected<void> committed_;
  std::function<expected<next_move>()> after_commit_;
};

} // namespace inbox
