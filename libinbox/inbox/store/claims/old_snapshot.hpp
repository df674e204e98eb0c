#pragma once

#include "inbox/admin/snapshot_holder.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::store {

/// The holder of the oldest snapshot. Nothing if that is as young as those of
/// ordinary statements, and on other databases than Postgres.
expected<std::optional<snapshot_holder>>
find_snapshot_holder(const executor& tables);

/// Postgres's estimate of the table's dead row versions.
expected<std::int64_t> count_dead_versions(const executor& tables);

} // namespace inbox::store
