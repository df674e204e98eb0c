#pragma once

// A claim takes only the head of each key. When a relay has few keys, it also
// leases the records behind them, and sends each once the one before it is
// settled. Other processes see a leased head throughout, and stay out.

#include "inbox/store/executor.hpp"

namespace inbox::store {

bool claims_runs(const subscription& queue);

/// Appends the records behind the heads of a claim, with the same lease.
/// @returns their number. After an error the claim is as it was.
expected<std::uint32_t> lease_runs(const executor& tables, claimed_rows& claim);

} // namespace inbox::store
