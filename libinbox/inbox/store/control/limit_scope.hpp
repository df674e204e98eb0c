#pragma once

#include <string>

#include "inbox/statements/driver.hpp"

namespace inbox {

/// Where the permits of a queue's limits are locked, and under which name.
struct limit_scope {
  shared_database database;
  table_name table;      ///< the queue's, with its schema
  std::string lock_name; ///< what the names of locks and rates call it
};

/// Resolves a queue's table on `link`, a connection of `source`.
expected<limit_scope> find_limit_scope(connection& link,
                                       const shared_database& source,
                                       const table_name& queue_table);

} // namespace inbox
