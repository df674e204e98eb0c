#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace inbox {

/// What keeps Postgres from removing the rows that finished jobs leave behind.
struct snapshot_holder {
  /// "transaction", "prepared transaction", "replica" or "slot".
  std::string kind;
  /// The process id, or the name of the slot or the prepared transaction.
  std::string id;
  /// Its application name and its user, where it has them.
  std::string client;
  /// How many transactions have begun since its snapshot.
  std::int64_t transactions = 0;
  /// Its age. Unknown for slots and replicas, and for another user's
  /// transaction unless this user has the role pg_read_all_stats.
  std::optional<double> seconds;
};

} // namespace inbox
