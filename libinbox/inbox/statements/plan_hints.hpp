#pragma once

// SQL that steers a planner and changes no result.
//
// The statistics of a healthy queue say that no job is unfinished. Postgres
// then prices a scan of any whole index of unfinished jobs as one row, and
// picks the shallowest index, however large the backlog has become since.

#include "inbox/statements/writer.hpp"

namespace inbox::sql {

/// The condition in a form for which Postgres uses no index. Empty if it is.
fragment as_filter(fragment condition);

/// Follows a WHERE clause. Postgres then takes the index that has the order of
/// the ORDER BY, instead of sorting what another index finds.
fragment prefer_ordered_index(const table& jobs);

/// The number of a large OFFSET. Postgres cannot see it, and so walks an
/// ordered index instead of sorting all rows.
fragment hidden_offset(std::size_t rows);

/// Ends a SELECT with a condition: the job has that unique key.
/// @param column has the unique index; by default, the role's column.
fragment by_unique_key(const table& jobs, fragment key, fragment column = {});

/// The standard table's column with the unique index of unfinished jobs. On
/// MySQL, a locking read by `unique_key` would block jobs that have no key.
const char* active_key_column(const dialect& sql);

/// The column with the index of unique keys, in a standard or a custom table.
fragment unique_key_column(const dialect& sql, const table& jobs);

/// Sorts by id, without a walk along the primary key.
fragment unindexed_id(const table& jobs);

/// Stands for the table in a SELECT that locks nothing, and may find finished
/// and unfinished jobs of one queue. Except on MySQL, each index of the
/// standard table has only one kind, so such a SELECT would read the jobs of
/// all queues.
fragment finished_and_unfinished(const table& jobs);

} // namespace inbox::sql
