#pragma once

#include "inbox/statements/driver.hpp"
#include "inbox/statements/finding.hpp"

namespace inbox::detail {

/// Checks that the user may run schedules that add jobs to the queue.
findings check_schedule_needs(connection& link, const dialect& sql,
                              const subscription& queue);

/// Checks that the user may copy a broker's messages into the queue.
findings check_ingest_needs(connection& link, const dialect& sql,
                            const subscription& queue);

} // namespace inbox::detail
