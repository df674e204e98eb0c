#pragma once

// Rows of the row lock form that share a commit, and are deleted together.

#include "inbox/mysql/link.hpp"
#include "inbox/statements/driver.hpp"

namespace inbox::mysql {

struct session;

/// The ack of many rows. It names the primary key and waits for no lock: the
/// server may walk a small table, and meet rows that others have in work.
/// @returns nothing unless the server is a MariaDB, commits are shared, an ack
///          is the plain DELETE and the id is the primary key.
expected<std::optional<statement>> find_ack_of_many(link& on,
                                                    const statement_set& set);

/// Deletes the rows that a trip acknowledges, within the open transaction.
/// @returns false when none is deleted, and each is to be written by itself:
///          they are few, or a count would not tell what became of which.
expected<bool> ack_together(session& on, const statement& ack_of_many,
                            const trip& request);

} // namespace inbox::mysql
