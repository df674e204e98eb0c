#pragma once

// What a survey reads to move the marks of a queue in a standard table.

#include <set>

#include "inbox/statements/claim_start.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::store {

/// The lowest priorities of the queue's unfinished jobs. Not for the outbox.
expected<std::set<std::int64_t>> read_priorities(const executor& tables);

/// The next priority in use below that one, if there is any.
expected<std::set<std::int64_t>> read_priority_below(const executor& tables,
                                                     std::int64_t priority);

/// The jobs that a mark must not pass.
struct waiting_filter {
  std::optional<time_point> free_at{}; ///< if set, leased jobs are left out
  std::int64_t key_floor = lowest_id;  ///< jobs with a key and a lower id too
};

/// The first such job at or after a mark, whether it is due or not.
expected<std::optional<claim_position>>
find_first_waiting(const executor& tables, const priority_mark& from,
                   const waiting_filter& filter);

/// The unfinished jobs of a queue in any table, up to `most`.
expected<std::uint32_t> count_unfinished(const executor& tables,
                                         std::uint32_t most);

// The rest needs Postgres.

/// The open transactions that may have drawn an id for the table.
struct table_writers {
  std::set<std::string> transactions{};
  /// A prepared transaction changes its name, and so may be any earlier one.
  bool has_prepared = false;
  /// Changes when ids may be used again: at a failover or a TRUNCATE.
  std::string incarnation{};
  /// Later inserts get higher ids. The maximum if the role cannot read the
  /// sequence; 0 if connections cache ranges of it.
  std::int64_t last_id = 0;
};

expected<table_writers> read_writers(const executor& tables);

/// Raises a floor to `target`, or as far as a limited number of old keys
/// allows. It reads only the ids in between, and the heads of the old keys.
/// @pre no open transaction can add a job below `target`.
expected<key_floor> raise_floor(const executor& tables, const key_floor& from,
                                std::int64_t target);

/// As `raise_floor`, but reads all unfinished jobs. So it also finds those that
/// were redriven or moved to a place below the floor.
expected<key_floor> find_floor(const executor& tables, std::int64_t target);

} // namespace inbox::store
