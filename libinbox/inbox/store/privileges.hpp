#pragma once

// Finds missing privileges without changing anything. A result is the middle of
// a GRANT statement, such as "INSERT ON jobs". A probe that fails for another
// reason finds nothing.

#include "inbox/store/executor.hpp"

namespace inbox::store {

using privileges = std::vector<std::string>;

/// What the user lacks to add jobs to the queue with the built-in statement.
privileges missing_to_enqueue(const executor& tables);

/// What the user lacks to write the columns of claims and settlements.
privileges missing_to_settle(const executor& tables);

/// What the user lacks to settle those of these jobs that are children.
privileges missing_to_settle_children(const executor& tables,
                                      std::span<const value> ids);

/// What the user lacks to store a schedule's position in the control table of
/// the executor's schema.
privileges missing_to_schedule(const executor& tables);

/// What the user lacks to use `inbox_rates`, which exists.
privileges missing_to_count_rates(const executor& tables);

/// What the user lacks to see the locks of other connections.
privileges missing_to_read_locks(const executor& tables);

/// Whether the user is known not to be allowed to create the control table in
/// the executor's schema.
bool cannot_create_control_table(const executor& tables);

/// Whether the database refuses all writes of this user. The connection may be
/// closed if it does.
bool refuses_writes(const executor& tables);

/// Whether that table of the library exists, and the user may read it. Runs no
/// statement that fails, so it is safe in a transaction.
bool can_read(const executor& tables, std::string_view table);

} // namespace inbox::store
