#pragma once

#include <array>

#include "inbox/statements/status.hpp"
#include "inbox/statements/writer.hpp"

namespace inbox::sql {

// What the statements of every database are put together from. These fragments
// refer to the table, which outlives them. One about a column that the table
// does not have is empty, and the writer leaves it out.

fragment literal(std::string sql);
fragment bound(placeholder::meaning what);
fragment named(const table_column* c);

/// An expression about one column: each `$` in `form` becomes the column's name
/// and each `?` becomes `value`.
/// @param form a string literal; it is not copied.
fragment expression(const table_column* c, std::string_view form,
                    fragment value = {});

/// `column = value`, for SET. Empty when either part is missing.
fragment assign(const table_column* to, fragment value);

// Conditions.

/// The row belongs to the queue's group. A row whose group is NULL belongs to
/// no group, and so to no queue that reads one (B10). Of a table that has but
/// one row, it is that one.
fragment of_group(const table& t);

/// The row lies in the group that dead letters are moved to.
fragment of_destination(const table& t);

/// The row is not marked as finished: it has no processed_at, and its status is
/// ready or running.
fragment not_processed(const table& t);

/// What a partial index of unfinished rows requires; `not_processed` implies
/// it. It leaves the status out where it can: a claim writes the status, and on
/// Postgres would then need new index entries.
fragment indexed_as_unfinished(const table& t);

/// The attempt of a new row.
fragment first_attempt(const table& t);

/// The row has no lease, or its lease has ended.
fragment not_leased(const table& t);

/// Adds the table's `skip_condition` to a condition, which may be empty.
fragment unless_skipped(const table& t, fragment is_free);

/// The row has the id that is bound.
fragment has_id(const table& t);

/// The row's id is one of those that are bound as a single array.
fragment has_id_in_array(const table& t);

/// The row's id is one of a list, for databases that bind no arrays. The list
/// has one placeholder here; `spread` writes as many as there are ids.
fragment has_id_in_list(const table& t);

/// The row's id is one of so many that are bound one by one.
fragment has_one_of(const table& t, std::size_t ids);

/// By how many ids a statement is written that changes any number of rows: few
/// sizes, so that sessions keep few texts.
inline constexpr std::array<std::size_t, 3> many_ids{100, 10, 1};

/// The row still holds the lease that its delivery was given. A late holder
/// then changes nothing. Two leases can end at the same instant, so that the
/// attempt is compared beside the end where the table counts attempts.
fragment has_token(const table& t);
fragment has_attempt(const table& t);

} // namespace inbox::sql
