#pragma once

// The checks with which a service starts, for a caller that starts none.

#include "inbox/settings.hpp"
#include "inbox/statements/driver.hpp"
#include "inbox/statements/pool.hpp"

namespace inbox::detail {

enum class handler_kind : std::uint8_t { single, batch, long_running };

/// @param served the service's other queues; a valid queue is added.
expected<void> check_queue_start(const pool& database,
                                 const subscription& queue, handler_kind kind,
                                 std::vector<shared_statements>& served);

expected<void> check_schedule_start(connection& link, const dialect& sql,
                                    const scheduled_rows& schedule,
                                    const subscription& queue);

} // namespace inbox::detail
