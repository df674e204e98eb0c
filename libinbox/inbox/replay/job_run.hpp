#pragma once

#include "inbox/replay/run_loader.hpp"

namespace inbox {

/// One attempt at a workflow or a typed actor. It runs from one checkpoint to
/// the next, and leaves it to its caller how a checkpoint commits. One thread
/// at a time.
class job_run {
public:
  /// Where `advance` has stopped.
  struct pause {
    /// With an answer, it commits with the settlement, and may be null. Without
    /// one, it must commit under the lease before `on_committed`.
    shared_write write{};
    std::optional<handled> answer{}; ///< the attempt is over
  };

  job_run() = default;
  virtual ~job_run() = default;
  job_run(const job_run&) = delete;
  job_run& operator=(const job_run&) = delete;

  /// Runs the user's code. Does not throw.
  virtual pause advance() = 0;
  /// Keeps the outcome of the last write for the next `advance`.
  void on_committed(expected<void> outcome) { committed_ = std::move(outcome); }
  /// The run id that this attempt has given its job; empty if it gave none.
  [[nodiscard]] virtual std::string_view started_run() const noexcept {
    return {};
  }

  /// Is used in place of queries, if it is set before the first `advance`.
  std::optional<loaded_run> preloaded;

protected:
  [[nodiscard]] const expected<void>& committed() const noexcept {
    return committed_;
  }

private:
  expected<void> committed_;
};

/// What a database error means for the attempt. An error that will pass costs
/// the job no attempt, and the next one reads whether a write with an unknown
/// outcome has committed.
/// @param step empty before the workflow has reached one.
failure attempt_failure(const failure& why, std::string_view step);

} // namespace inbox
