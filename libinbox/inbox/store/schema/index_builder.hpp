#pragma once

#include "inbox/statements/online_changes.hpp"
#include "inbox/store/schema/migration_waits.hpp"

namespace inbox {

/// Gives a table in use a valid index, however long that takes. Opens a second
/// connection if there is work to do.
/// @returns whether this call changed anything.
expected<bool> build_index(const database& target, const index_request& request,
                           migration_waits& waits);

} // namespace inbox
