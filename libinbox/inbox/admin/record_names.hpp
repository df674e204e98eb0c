#pragma once

#include <string>
#include <vector>

#include "inbox/statements/driver.hpp"

namespace inbox {

/// The message names that have waiting records in an outbox table; sorted.
/// Empty if the table does not exist.
expected<std::vector<std::string>> waiting_record_names(connection& database,
                                                        const dialect& sql,
                                                        const table& records);

} // namespace inbox
