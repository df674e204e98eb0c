#pragma once

// Passes many rows to Postgres as one array for each column. The statement's
// text and plan then do not depend on the number of rows.

#include "inbox/store/executor.hpp"

namespace inbox::store {

/// The arguments of `unnest`.
/// @param types a letter for each column: `t` for text, `i` for an integer.
/// @param values row after row; they outlive the fragment.
sql::fragment column_arrays(std::string types, std::span<const value> values);

/// What follows the columns of an INSERT. Several rows need Postgres. A single
/// row has no arrays, which take long to plan.
[[nodiscard]] sql::fragment rows_to_insert(std::string types,
                                           std::span<const value> values);

/// Runs `head`, an INSERT up to its list of columns, on any database.
expected<void> insert_rows(const executor& tables, const std::string& head,
                           const std::string& types,
                           std::span<const value> values,
                           const sql::fragment& ending = {});

} // namespace inbox::store
