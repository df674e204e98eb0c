#pragma once

#include "inbox/replay/workflow_cancel.hpp"

namespace inbox {

/// Decides whether a step is replayed, run or tried later, and puts its outcome
/// into the journal. Each error that it returns ends the attempt.
struct step_tries {
  /// The workflow has reached `step`, which outlives the returned move.
  expected<next_move> reach(detail::operation& step, replay::decision next);
  /// The workflow has reached `steps::changed`.
  expected<next_move> reach_change(detail::operation& step);

  const workflow_environment& environment;
  const context& job;
  run_journal& journal;
  replay& records;
  step_runner& runner;
  workflow_waits& waits;
  workflow_cancel& cancel;

private:
  expected<next_move> run(detail::operation& step, step_record record);
  expected<next_move> fail(detail::operation& step, step_record record,
                           const failure& why);
};

} // namespace inbox
