#pragma once

#include "inbox/statements/mending.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::store {

/// The jobs that a change may take.
struct redrive_check {
  std::vector<value> allowed;
  std::optional<failure> why{}; ///< the first of the others stays dead
};

/// Leaves out the dead letters that would be discarded without a run, because
/// they have expired or were replaced. Other changes may take every job.
expected<redrive_check> check_redriven(const executor& tables,
                                       const mending& change,
                                       std::span<const value> ids,
                                       time_point now, bool are_named);

} // namespace inbox::store
