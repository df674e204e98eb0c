#pragma once

#include "inbox/statements/writer.hpp"

namespace inbox::sql {

// The parts of statements that read and write a status column. Each is empty
// for a table without one.

/// The status is one of these.
fragment has_status(const table& t, const std::vector<value>& statuses);

/// The status is ready or running.
fragment has_unfinished_status(const table& t);

/// The condition of `has_unfinished_status` for a statement that finds its rows
/// by id. A planner cannot use an index for it.
fragment keeps_unfinished_status(const table& t);

/// The job is a dead letter in the queue's own table.
fragment has_dead_status(const table& t);

/// The job is finished, and is not a dead letter.
fragment has_finished_status(const table& t);

/// `column = status`, for SET.
fragment set_status(const table& t, const value& status);

/// What a claim writes. The row lock form commits no claim, so there it is
/// empty.
fragment set_running(const table& t);

/// Makes a running job ready, and leaves any other status as it is.
fragment reset_running(const table& t);

/// Selects a column for a claim that reads its rows before it writes them, so
/// that handlers see the running status on every database.
fragment as_claimed(const table& t, const table_column& c);

} // namespace inbox::sql
