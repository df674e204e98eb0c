#pragma once

#include "inbox/sql/key_order.hpp"
#include "inbox/statements/key_turn.hpp"

namespace inbox::sql {

// What the databases share for queues whose keys take turns.

/// The placeholder for a part of a turn, and what follows it.
fragment bound_turn(turn_part part, std::string_view cast = "");

/// The name of the index of turns.
std::string turn_index_name(const table& jobs);

/// `columns` as `index_advice` has them.
std::string column_list(const dialect& speaks,
                        const std::vector<fragment>& columns);

/// The key and the claim order, as a scan selects and sorts them.
std::vector<fragment> key_and_due_order(const table& jobs);

/// Selects `columns` of the jobs of the bound turn, in claim order.
/// @param same_key a string literal that compares the key `$` with `?`, and is
///        true if both are NULL.
fragment select_jobs_of_turn(const key_terms& terms,
                             std::vector<fragment> columns,
                             std::string_view same_key);

/// Reads `turn_part::jobs` due jobs without a lease that meet `of_keys`, by key
/// and in claim order. They may all have one key.
statement scan_of_keys(const dialect& speaks, const key_terms& terms,
                       const fragment& of_keys);

/// The scans of a database that sorts NULL first.
std::array<statement, 3> scans_by_job(const dialect& speaks,
                                      const key_terms& terms);

} // namespace inbox::sql
