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

struct index_size {
  std::string name{}; ///< as SQL
  std::int64_t bytes = 0;
  std::int64_t rows = 0; ///< of its table, by the statistics
};

/// Nothing if the table has none, and on other databases than Postgres.
[[nodiscard]] expected<std::optional<index_size>>
read_primary_key_size(const executor& tables);

} // namespace inbox::store
