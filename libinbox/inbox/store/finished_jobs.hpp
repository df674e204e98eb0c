#pragma once

#include "inbox/statements/driver.hpp"
#include "inbox/store/mend.hpp"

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

  expected<pruned_batch> prune_batch(connection& link, time_point now) const;

  /// How long to wait before the next batch. Pruning uses at most half of one
  /// connection's time while there is a backlog, and otherwise a hundredth.
  /// @param elapsed how long the last batch took.
  duration pause_after(bool is_full, duration elapsed) const noexcept;

private:
  finished_jobs(const dialect& sql, subscription queue,
                mending_statements statements)
    : sql_{&sql},
      queue_{std::move(queue)},
      statements_{std::move(statements)} {}

  const dialect* sql_;
  subscription queue_;
  mending_statements statements_;
};

} // namespace inbox
