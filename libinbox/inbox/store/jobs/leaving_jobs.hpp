#pragma once

#include "inbox/statements/mending.hpp"
#include "inbox/store/workflows/children.hpp"

namespace inbox {

/// What a move or a prune means for parents, children and runs. Both calls run
/// in the transaction that changes the jobs, whose rows are locked.
class leaving_jobs {
public:
  /// All arguments outlive this.
  leaving_jobs(connection& database, const dialect& sql, const mending& change)
    : change_{change},
      batch_{.database = database,
             .sql = sql,
             .queue = change.of,
             .now = host_now()} {}

  /// Reads the jobs' links while their rows are still there.
  expected<void> read(std::span<const value> ids);

  /// The unread messages of the jobs that were read.
  expected<std::uint64_t> count_unread() const;

  /// Counts children as ended, deletes pruned runs, and tells the fan-outs of
  /// a parent that its row is in another table now.
  expected<void> finish();

private:
  void note(const row& job);
  expected<void> follow_parent(const value& run_id);

  const mending& change_;
  write_batch batch_;
  std::vector<child_end> children_;
  std::vector<value> run_ids_;
};

} // namespace inbox
