#pragma once

#include "inbox/store/executor.hpp"

namespace inbox::store {

/// Reads those of any number of jobs that are in the queue, 4,096 in each
/// statement. The id comes first. The columns that say how a job has ended
/// follow under their own names.
expected<std::vector<row>> read_results(const executor& tables,
                                        std::span<const value> ids);

} // namespace inbox::store
