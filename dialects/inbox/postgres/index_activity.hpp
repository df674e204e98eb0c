#pragma once

// What other connections do to a table while one of its indexes is built.

#include "inbox/statements/online_changes.hpp"

namespace inbox::postgres {

/// The first key of the lock for a table's indexes. The second is the table.
inline constexpr auto index_lock_class = "1768841849";

/// A step that holds no writer, and waits for as long as it must.
index_step concurrent_step(const std::string& text);

/// A step that changes only the catalog, but holds the writers of the table
/// with that oid while it waits for its locks.
index_step locking_step(const std::string& text, const std::string& oid);

/// Names a connection that is changing an index of the table with that oid.
/// Empty if there is none, or if this user may not see it.
expected<std::string> find_index_rival(inbox::connection& link,
                                       const std::string& oid);

} // namespace inbox::postgres
