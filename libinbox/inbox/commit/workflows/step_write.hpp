#pragma once

#include "inbox/commit/durable/mail_write.hpp"
#include "inbox/commit/job_writes.hpp"
#include "inbox/commit/workflows/replay.hpp"
#include "inbox/workflow/child.hpp"
#include "inbox/workflow/step_record.hpp"

namespace inbox {

/// What one workflow records in one commit. The checkpoints of all workflows in
/// a batch share their statements.
class step_write final : public job_write {
public:
  write_stage stage() const noexcept override { return write_stage::steps; }
  expected<void> apply(write_batch& batch,
                       std::span<const pending_write> writes) const override;

  /// The run that the records belong to; valid once the write has committed.
  const std::string& stored_run_id() const noexcept {
    return starts_run ? stored_run_id_ : run_id;
  }

  std::string run_id;
  /// The job had no run id when it was claimed, and `run_id` is a proposal.
  bool starts_run = false;
  /// The write is refused if the run has restarted since this round.
  std::int64_t stored_round = 0;
  // In the order in which they are applied.

  /// The workflow has restarted, once or more, since the last write.
  struct restarted {
    std::string payload{};
    replay::ended_round ended{};
    bool resets_attempts = false; ///< with a snooze only
    /// `added` overwrites every record of the stored round.
    bool overwrites_round = false;
  };
  std::optional<restarted> restart;
  mail_write mail;
  std::vector<step_record> closed; ///< are deleted if they still wait
  std::vector<step_record> changed;
  std::vector<step_record> added;
  std::vector<child_jobs> children; ///< of the last of `added`
  /// The job goes ahead of those that have not begun, from now on.
  bool raises_priority = false;

  /// What the job waits for, if it is settled with a snooze. If that has
  /// happened meanwhile, the job is due at once.
  struct wait {
    step_record record{};
    std::vector<std::string> names{}; ///< the signals of a race, or the topic
    /// A message with a higher ordinal ends the wait.
    std::int64_t last_ordinal = 0;
  };
  std::optional<wait> awaited;
  /// A request to clean up ends that wait, and keeps `children` from being
  /// added.
  bool ends_at_cancel = false;

private:
  static expected<void> start_runs(write_batch& batch,
                                   std::span<const pending_write> writes);
  static expected<void> check_rounds(const store::executor& tables,
                                     std::span<const pending_write> writes);
  static expected<void> store_states(const store::executor& tables,
                                     std::span<const pending_write> writes);
  static expected<void> park_for_mail(write_batch& batch,
                                      std::span<const pending_write> writes,
                                      std::vector<value>& overwritten);
  expected<void> apply_one(write_batch& batch, const pending_write& job,
                           std::vector<value>& inserted,
                           std::vector<value>& overwritten) const;
  expected<void> delete_round(const store::executor& tables) const;
  expected<bool> is_cancelled(const store::executor& tables) const;
  expected<bool> park(write_batch& batch, std::vector<value>& inserted) const;
  expected<bool> park_for_signal(const store::executor& tables,
                                 const step_record& wait,
                                 std::vector<value>& inserted) const;

  /// Set again by each try of the batch.
  mutable std::string stored_run_id_;
};

} // namespace inbox
