#pragma once

#include "inbox/replay/step_tries.hpp"

namespace inbox {

/// One attempt at a workflow, which runs its coroutine.
class workflow_run final : public job_run {
public:
  /// The arguments outlive this.
  /// @param is_repeated an earlier run of this delivery may have stored a run
  ///        id, which the claimed row does not show.
  workflow_run(const workflow_environment& environment, const context& job,
               bool is_repeated = false);
  ~workflow_run() override;

  pause advance() override;
  std::string_view started_run() const noexcept override {
    return journal_.started_run();
  }

private:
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
  pause fail(failure why) { return end(std::unexpected(std::move(why))); }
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
  std::shared_ptr<const step_write> committing_;
  std::function<expected<next_move>()> after_commit_;
};

} // namespace inbox
