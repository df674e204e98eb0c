#pragma once

#include "inbox/replay/workflow_waits.hpp"

namespace inbox {

/// Decides where one attempt of a workflow receives a recorded cancel: at the
/// first wait that it has not passed, once its children have ended.
class workflow_cancel {
public:
  using move = expected<next_move>;

  /// The arguments outlive this.
  workflow_cancel(const workflow_environment& environment, const context& job,
                  run_journal& journal, replay& records, workflow_waits& waits)
    : environment_(environment),
      job_(job),
      journal_(journal),
      records_(records),
      waits_(waits) {}

  /// The workflow has called `steps::handle_cancel`.
  move handle(bool stops_steps);
  /// Sets whether steps receive a cancel too.
  void stop_steps(bool stops_steps);

  /// Ends `awaited` if a cancel does, or did in an earlier attempt.
  std::optional<move> deliver(detail::operation& awaited,
                              const step_record& record);
  /// Answers a `steps::is_cancelled` that has no record.
  move answer(detail::operation& question, step_record record);
  /// Carries out `steps::outcomes`.
  move read_outcomes(detail::operation& awaited);

  /// Whether this attempt or an earlier one has received a cancel.
  [[nodiscard]] bool is_delivered() const noexcept {
    return records_.cancel && records_.cancel->result;
  }
  /// Whether a cancel that stops steps has come during the last step.
  bool has_interrupted_step();

private:
  [[nodiscard]] bool is_cancel_point(const detail::operation& awaited,
                                     const step_record& record) const;
  expected<bool> is_requested();
  move begin_cleanup(detail::operation& awaited, const step_record& record);
  move hand_to(detail::operation& awaited);

  const workflow_environment& environment_;
  const context& job_;
  run_journal& journal_;
  replay& records_;
  workflow_waits& waits_;
  bool has_handled_ = false; ///< This attempt has reached `handle_cancel`.
  bool stops_steps_ = false;
  bool is_cleaning_up_ = false;
};

} // namespace inbox
