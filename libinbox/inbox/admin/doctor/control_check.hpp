#pragma once

#include <optional>

#include "inbox/statements/finding.hpp"
#include "inbox/store/control_table.hpp"

namespace inbox {

/// Checks that this connection would see a pause of the queue.
/// @returns nothing if it would, or if the database cannot be asked.
std::optional<finding> check_control_table(connection& database,
                                           const dialect& sql,
                                           const subscription& queue);

} // namespace inbox
