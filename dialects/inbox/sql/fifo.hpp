#pragma once

#include "inbox/statements/conditions.hpp"

namespace inbox::sql {

// What FIFO groups have in common on every database. One row of a group is in
// work at a time, in claim order, however many processes serve it. A claim
// takes the group's first unfinished row or none, and `event::guard` keeps two
// claims of a group apart.

/// Refuses what the order of a group cannot be kept with.
expected<void> check_fifo(const subscription& s);

/// A group has one row in work, and so one worker serves it, row by row. Other
/// tables are served as they were.
subscription in_turn(subscription s);

/// Nobody holds a row of the group by a lease. A row that came late may stand
/// before the one in work, and must wait for it. Empty in other forms.
/// @param is_leased as the database compares times.
fragment none_leased(const table& t, fragment is_leased);

} // namespace inbox::sql
