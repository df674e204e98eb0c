#pragma once

#include "inbox/store/executor.hpp"
#include "inbox/store/prune_pace.hpp"

namespace inbox::store {

/// Deletes the rows of `inbox_rates` whose permits have all been free for over
/// 10 seconds. It skips locked rows, so it never waits for a claim.
class rate_pruning {
public:
  /// @returns whether more rows may be old enough.
  expected<bool> prune_batch(const executor& tables, prune_pace& pace);

private:
  expected<bool> delete_idle(const executor& tables, time_point now,
                             prune_pace& pace);

  std::optional<table_name> jobs_; ///< resolved anew after an error
  /// The `prune_at` at which batches begin, past the index entries of deleted
  /// rows. A sweep finds what was skipped.
  std::int64_t position_ = 0;
};

} // namespace inbox::store
