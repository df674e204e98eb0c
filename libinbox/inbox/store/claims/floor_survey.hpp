#pragma once

#include "inbox/store/claims/waiting_jobs.hpp"
#include "inbox/store/cost_meter.hpp"
#include "inbox/values/cost_pace.hpp"

namespace inbox::store {

/// Keeps the `key_floor` of a queue with `ordered_by_key`, on Postgres.
///
/// The floor follows the highest id that was claimed. It rises to an id only
/// once all transactions have ended that were writing to the table after that
/// id was seen. A job that commits late is therefore never below it.
class floor_survey {
public:
  [[nodiscard]] const key_floor& floor() const noexcept { return floor_; }

  /// Raises the floor if that is due. A failed sweep removes it, because only
  /// a sweep finds a job that was put below it.
  /// @param claimed_id the highest id claimed since the last call.
  expected<void> run(const executor& tables, std::int64_t claimed_id,
                     instant now);

private:
  expected<void> follow_writers(const executor& tables);
  expected<void> read_floor(const executor& tables, instant now);

  key_floor floor_;
  std::int64_t claimed_id_ = lowest_id;
  std::int64_t awaited_id_ = lowest_id; ///< is safe once `writers_` have ended
  table_writers writers_;
  std::int64_t safe_id_ = lowest_id;
  instant next_{};
  cost_meter meter_;
  cost_pace steps_{50};
  cost_pace sweeps_{100};
};

} // namespace inbox::store
