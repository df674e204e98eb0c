#pragma once

#include "inbox/statements/driver.hpp"
#include "inbox/statements/table_facts.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::detail {

/// Reads the columns of a queue's table from the catalog, in a time that does
/// not depend on the table's size.
/// @returns `errc::schema` if there is no such table.
inline expected<table_facts> read_stored_columns(connection& database,
                                                 const subscription& queue) {
  const auto& name = queue.description.name();
  // For the queue's own table, `examine` also checks the rows, and may read all
  // of them. For a queue of any other table it reads only the catalog.
  return standard_queue("other", {}, name.name() == "a" ? "b" : "a")
    .and_then(
      [&](const subscription& other) { return database.examine(other, name); });
}

} // namespace inbox::detail
