#pragma once

#include "inbox/statements/driver.hpp"
#include "inbox/store/mend.hpp"
#include "inbox/table/standard_table.hpp"
#include "inbox/values/cost_pace.hpp"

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

  const subscription& queue() const noexcept { return queue_; }

  expected<pruned_batch> prune_batch(connection& link, time_point now);

  /// How long to wait before the next batch. Pruning uses most of one
  /// connection's time while there is a backlog, and otherwise a hundredth.
  /// @param elapsed how long the last batch took.
  duration pause_after(bool is_full, duration elapsed) const noexcept;

private:
  finished_jobs(const dialect& sql, subscription queue,
                mending_statements statements)
    : sql_{&sql},
      queue_{std::move(queue)},
      statements_{std::move(statements)} {}

  expected<bool> move_position(connection& link, time_point cutoff);

  const dialect* sql_;
  subscription queue_;
  mending_statements statements_;
  bool has_position_ = is_standard_table(queue_.description);
  /// The finish time at which batches begin, past dead letters and the index
  /// entries of deleted jobs. A sweep finds what was skipped.
  value position_;
  cost_pace sweeps_{100};
};

} // namespace inbox
