#pragma once

#include "inbox/workflow/child.hpp"
#include "inbox/workflow/job_writes.hpp"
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
  std::optional<step_record> added;
  std::vector<child_jobs> children; ///< of `added`
  std::vector<step_record> changed;
  /// What the job waits for, if it is settled with a snooze. If that has
  /// happened meanwhile, the job is due at once.
  std::optional<step_record> awaited;
  bool is_new_wait = false; ///< `awaited` was not among the loaded records

private:
  static expected<void> start_runs(write_batch& batch,
                                   std::span<const pending_write> writes);
  expected<void> apply_one(write_batch& batch, const pending_write& job,
                           std::vector<value>& inserted) const;
  expected<bool> park(write_batch& batch, std::vector<value>& inserted) const;

  /// Set again by each try of the batch.
  mutable std::string stored_run_id_;
};

} // namespace inbox
