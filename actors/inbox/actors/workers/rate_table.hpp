#pragma once

#include "inbox/claims/permit_book.hpp"
#include "inbox/store/control/limit_scope.hpp"
#include "inbox/store/control/rates.hpp"

namespace inbox::actors {

/// Stores the rates of one queue's keys, by the database's clock. It blocks,
/// and is used by one thread at a time.
class rate_table {
public:
  /// `sql` and `queue` outlive this.
  rate_table(const dialect& sql, const subscription& queue,
             const limit_scope& scope)
    : sql_{&sql},
      queue_{&queue},
      lock_name_{scope.lock_name},
      jobs_{scope.table} {}

  using key_counts = std::span<claims::permit_book::key_count>;

  /// Stores each count whose key no other process has changed, and replaces the
  /// others by what is stored. A key whose row is locked or rejected fails
  /// alone, and is stored apart from the others until that succeeds.
  /// @returns the first error, unless its key had failed before.
  expected<void> exchange(connection& database, key_counts counts);

private:
  expected<void> follow_clock(connection& database);
  expected<void> isolate(connection& database, key_counts counts,
                         instant until);
  expected<void> store_counts(connection& database, key_counts counts,
                              duration lock_wait);
  [[nodiscard]] time_point to_stored(instant time) const;

  const dialect* sql_;
  const subscription* queue_;
  std::string lock_name_;
  table_name jobs_;
  duration offset_{}; ///< of the database's clock from the steady one
  instant next_clock_check_{};
  std::map<std::string, instant> failed_at_; ///< the troubled keys
};

} // namespace inbox::actors
