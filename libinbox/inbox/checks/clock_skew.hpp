#pragma once

#include "inbox/statements/driver.hpp"

namespace inbox {

/// How far the host's clock is ahead of the database's: the trip there is
/// halved. The calling thread waits for the database.
/// @param on open, and used by nobody else.
expected<duration> measure_skew(connection& on, const clock_source& clock);

/// The queue's lease on a host whose clock is off by so much. A service refuses
/// to start if that is less than three times the skew.
duration lease_for_skew(const subscription& queue, duration skew);

} // namespace inbox
