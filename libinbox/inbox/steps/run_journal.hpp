#pragma once

#include "inbox/steps/workflow_environment.hpp"

namespace inbox {

/// The stored records of one workflow, as one attempt reads and extends them.
class run_journal {
public:
  /// The arguments outlive this.
  run_journal(const workflow_environment& environment, const context& job);

  /// Empty until the job is known to have one.
  const std::string& run_id() const noexcept { return run_id_; }
  /// The run id that this attempt has given its job; empty if it gave none.
  std::string_view started_run() const noexcept;
  /// Stores a run id now. Otherwise the first checkpoint does, which is
  /// cheaper.
  expected<void> start_run();

  expected<std::vector<step_record>> load() const;
  expected<std::vector<child_status>>
  load_children(const std::string& step) const;

  /// Keeps a changed record for the next write.
  void change(step_record record) { changed_.push_back(std::move(record)); }
  bool has_changes() const noexcept { return !changed_.empty(); }
  /// Begins a write that holds the changed records.
  std::shared_ptr<step_write> next_write();
  void on_committed(const step_write& write) {
    run_id_ = write.stored_run_id();
  }

  /// Adds the record to the connection's open transaction, if the job
  /// still holds its lease.
  /// @pre `start_run` succeeded.
  expected<void> write_in(connection& database, step_record record);

private:
  store::executor tables(connection& database) const;

  const workflow_environment& environment_;
  const context& job_;
  std::string run_id_;
  bool had_run_id_ = false;
  std::vector<step_record> changed_;
};

/// What a database error means for the attempt. An error that will pass costs
/// the job no attempt, and the next one reads whether a write with an unknown
/// outcome has committed.
/// @param step empty before the workflow has reached one.
failure attempt_failure(const failure& why, std::string_view step);

} // namespace inbox
