#pragma once

#include "inbox/statements/driver.hpp"
#include "inbox/store/mend.hpp"
#include "inbox/store/prune_pace.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox {

/// The result of deleting one batch of finished jobs.
struct pruned_batch {
  change_result deleted;
  bool is_full = false; ///< More jobs may be old enough.
};

/// Deletes the finished jobs of a queue that are older than its
/// `keep_finished`, one short transaction at a time. Each batch skips locked
/// rows, so processes that prune the same queue do not wait for each other.
class finished_jobs {
public:
  /// @pre the queue has `keep_finished`, and `sql` outlives the result.
  static expected<finished_jobs> make(const dialect& sql, subscription queue);

  expected<pruned_batch> prune_batch(connection& link, time_point now,
                                     store::prune_pace& pace);

private:
  finished_jobs(const dialect& sql, subscription queue,
                mending_statements statements)
    : sql_{&sql},
      queue_{std::move(queue)},
      statements_{std::move(statements)} {}

  expected<bool> move_position(connection& link, time_point cutoff,
                               store::prune_pace& pace);

  const dialect* sql_;
  subscription queue_;
  mending_statements statements_;
  bool has_position_ = is_standard_table(queue_.description);
  /// The finish time at which batches begin, past dead letters and the index
  /// entries of deleted jobs. A sweep finds what was skipped.
  value position_;
};

} // namespace inbox
