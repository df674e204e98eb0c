#pragma once

#include "inbox/statements/driver.hpp"

namespace inbox {

/// Checks a queue's table and its database on a new connection.
/// @returns an error only if the database cannot be reached.
expected<findings> run_diagnosis(const database& where,
                                 const subscription& queue,
                                 const clock_source& clock = host_now);

/// Judges how far the host's clock is ahead of the database's. Leases are
/// written by the host's clock, and a service does not start when it is off by
/// more than a third of a lease.
finding check_clock(const subscription& of, duration skew);

/// The finding about something that the database would not tell.
finding not_told(std::string check, const failure& why);

} // namespace inbox
