#pragma once

#include "inbox/commit/workflows/replay.hpp"
#include "inbox/replay/step_runner.hpp"

namespace inbox {

/// What an attempt does after the workflow has reached a step or a wait.
struct next_move {
  enum class kind : std::uint8_t {
    resume, ///< The coroutine goes on.
    commit, ///< The pending write commits, and `then` decides.
    park,   ///< The job is snoozed until `due_at`, or until it is woken.
  };

  kind what = kind::resume;
  std::function<expected<next_move>()> then{};
  std::optional<time_point> due_at{};

  static next_move commit_and_resume() {
    return {.what = kind::commit, .then = [] { return next_move{}; }};
  }
};

/// Decides the waits of one attempt, and puts what it decides into the journal.
/// Each error that it returns ends the attempt.
class workflow_waits {
public:
  using move = expected<next_move>;

  /// The arguments outlive this.
  workflow_waits(const workflow_environment& environment, run_journal& journal,
                 replay& records, const step_runner& runner)
    : environment_(environment),
      journal_(journal),
      records_(records),
      runner_(runner) {}

  /// The workflow has reached `wait`, which outlives the returned move.
  move reach(detail::operation& wait, replay::decision next);
  /// Waits for the record's due time, as a step does between its tries.
  move park(step_record record, std::vector<std::string> names = {});

  /// Deletes the waiting records of the signals of a race.
  void close_race(const detail::operation& wait);

  /// Has the job go ahead of those that have not begun, unless it does already.
  void raise_priority();

private:
  static next_move commit_and(std::function<move()> then) {
    return {.what = next_move::kind::commit, .then = std::move(then)};
  }

  move sleep(step_record record, bool is_due);
  move signal(detail::operation& wait, replay::decision next);
  move race(detail::operation& wait, step_record record, bool is_due);
  move receive(detail::operation& wait, step_record record, bool is_due);
  move start_children(detail::operation& wait, step_record record);
  move collect_children(detail::operation& wait, step_record record,
                        bool is_due);
  move use(detail::operation& wait, step_record record);
  move use_winner(detail::operation& wait, const step_record& record);
  /// Commits the end of a wait before the workflow acts on it.
  move decide(detail::operation& wait, step_record record, step_state state);
  void end(step_record& record, step_state state);

  const workflow_environment& environment_;
  run_journal& journal_;
  replay& records_;
  const step_runner& runner_;
  bool is_new_ = false; ///< The current wait has no stored record.
  bool is_raised_ = false;
};

} // namespace inbox
