#pragma once

// Sequences that are behind their tables, as after a copy of the rows.

#include "inbox/statements/driver.hpp"
#include "inbox/store/schema/migration_waits.hpp"

namespace inbox {

/// Checks the sequences of the queue's table and of its dead-letter table.
findings check_sequences(connection& link, const database& source,
                         const subscription& queue);

/// Moves those sequences past the stored ids, and logs each move. Skips one
/// that the user may not read. A standard table includes the outbox beside it,
/// which need not be configured.
/// @returns `errc::busy` while an open transaction has used such a sequence.
[[nodiscard]] expected<void> repair_sequences(connection& link,
                                              const database& target,
                                              const subscription& queue,
                                              migration_waits& waits);

} // namespace inbox
