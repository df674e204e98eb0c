#pragma once

// Turns rows that the store has leased in a standard table into those of a
// claim.

#include "inbox/store/executor.hpp"

namespace inbox::store {

/// The columns that a claim reads.
/// @param max_payload a larger one is NULL, if the table defers payloads.
sql::fragment claimed_columns(const table& jobs,
                              std::size_t max_payload = INT32_MAX);

row_set::builder claimed_builder(const table& jobs);

/// @param job begins with `claimed_columns`. This is its first attempt.
void add_claimed(row_set::builder& claimed, const table& jobs, const row& job);

} // namespace inbox::store
