#pragma once

// Leases typed actors that are not due, for one turn without their mailboxes.
// No index mentions what that changes, so Postgres writes only the heap.

#include <set>

#include "inbox/store/executor.hpp"

namespace inbox::store {

/// What a turn needs of an actor's records.
struct actor_records {
  std::string round{};
  std::string progress{};
  std::string agenda{};
  std::int64_t last_ordinal = 0;
  bool has_old_records = false; ///< see `stored_actor`
  bool has_queued_mail = false; ///< in `inbox.signals`
};

struct leased_actors {
  claimed_rows jobs{};
  std::vector<actor_records> records{}; ///< one for each job
  /// The keys of other actors that have no mail. They are locked, or in another
  /// direct turn.
  std::set<std::string> busy_keys{};
};

/// Takes those that exist, and are not due, leased, locked or failing.
/// @param keys at most 128 unique keys.
/// @param also runs in the same transaction, after the lease.
expected<leased_actors>
lease_idle_actors(const executor& tables, std::span<const value> keys,
                  time_point now, const std::function<expected<void>()>& also);

} // namespace inbox::store
