#pragma once

#include "inbox/sql/inspect.hpp"

namespace inbox::sql {

/// The statement for `admin_query::kind::count_keys` and `count_ordered_keys`.
/// It reads the queue's unfinished jobs once, and locks none.
/// @pre the table has a partition key.
statement count_keys_statement(const inspection& queue, bool are_ordered);

} // namespace inbox::sql
