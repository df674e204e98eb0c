#include "inbox/store/control/rate_pruning.hpp"

#include "inbox/statements/insertion.hpp"
#include "inbox/store/control/rates.hpp"
#include "inbox/store/key_match.hpp"
#include "inbox/store/lock_waits.hpp"

namespace inbox::store {

expected<bool> rate_pruning::prune_batch(const executor& tables,
                                         prune_pace& pace) {
  auto& database = tables.database;
  if (!jobs_) {
    const auto jobs = resolve_for_rates(tables);
    if (!jobs)
      return std::unexpected(jobs.error());
    jobs_ = *jobs;
  }
  auto has_more = database.clock().and_then([&](time_point now) {
    return transact_pipelined(database, [&] {
      return delete_idle({database, tables.sql, *jobs_}, now, pace);
    });
  });
  if (!has_more)
    jobs_.reset();
  return has_more;
}

expected<bool> rate_pruning::delete_idle(const executor& tables, time_point now,
                                         prune_pace& pace) {
  const std::int64_t cutoff = (now - 10s).time_since_epoch().count();
  const bool sweeps = pace.is_sweep_due();
  const auto idle = tables.run(
    "SELECT id, prune_at FROM {inbox_rates} /*! FORCE INDEX (prune_at) */ "
    "WHERE prune_at >= ? AND prune_at < ? ORDER BY prune_at LIMIT 1000?",
    {sweeps ? 0 : position_, cutoff, for_update(tables.sql, true)});
  if (sweeps)
    pace.on_sweep(3);
  if (!idle)
    return std::unexpected(idle.error());
  const auto ids = first_values(*idle->rows);
  const auto deleted = delete_matching(
    tables, {.table = "{inbox_rates}", .condition = "id = ?", .values = ids});
  if (!deleted)
    return std::unexpected(deleted.error());
  const bool is_full = ids.size() == 1000;
  position_ = is_full ? *idle->rows->at(ids.size() - 1, 1).as_integer()
                      : cutoff;
  return is_full;
}

} // namespace inbox::store
