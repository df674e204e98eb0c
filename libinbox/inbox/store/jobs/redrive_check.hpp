#pragma once

#include "inbox/statements/mending.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::store {

/// Leaves out the dead letters that would be discarded without a run, because
/// they have expired or were replaced. Other changes may take every job.
/// @returns why the first of those stays dead.
expected<std::optional<failure>>
keep_redrivable(const executor& tables, const mending& change,
                std::vector<value>& ids, time_point now, bool are_named);

} // namespace inbox::store
