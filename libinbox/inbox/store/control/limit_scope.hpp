#pragma once

#include <string>
#include <vector>

#include "inbox/statements/driver.hpp"

namespace inbox {

/// Where the permits of a queue's limits are locked, and under which names.
struct limit_scope {
  shared_database database;
  /// A job needs a permit under each name. The first is the resolved table's.
  /// The second, if any, is the spelling by which release 3c8a5c5 locks.
  std::vector<std::string> table_names;
};

/// Resolves a queue's table on `link`, a connection of `source`.
expected<limit_scope> find_limit_scope(connection& link,
                                       const shared_database& source,
                                       const table_name& queue_table);

} // namespace inbox
