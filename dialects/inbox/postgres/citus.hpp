#pragma once

// Detects Citus, and checks where a queue's table is.

#include <atomic>
#include <mutex>
#include <set>

#include "inbox/postgres/link.hpp"
#include "inbox/sql/examine.hpp"

namespace inbox::postgres {

/// What the connections of one database have found out. Thread-safe.
class citus_cluster {
public:
  /// Reads the catalog, if the connection's database has Citus.
  expected<void> read(link& server, deadline until);

  [[nodiscard]] bool is_found() const noexcept { return is_found_; }
  [[nodiscard]] bool is_distributed(const std::string& schema) const;

private:
  std::atomic<bool> is_found_{false};
  mutable std::mutex mutex_; ///< guards the schemas
  std::set<std::string> schemas_;
};

/// Errors for a table or an entry node that would break a guarantee of the
/// queue. Reads only the catalog, so the table's node may be down.
expected<findings> check_citus_placement(const sql::check_context& context);

/// An error if an ordered queue has jobs that were added through another node.
findings check_citus_ids(const sql::check_context& context);

} // namespace inbox::postgres
