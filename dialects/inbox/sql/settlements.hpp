#pragma once

#include <vector>

#include "inbox/sql/history.hpp"
#include "inbox/statements/conditions.hpp"

namespace inbox::sql {

/// How one database spells the settlements that all of them share.
struct spelling {
  const dialect& speaks;
  const table& of;
  std::vector<fragment> held; ///< Names the rows and what they must still hold.
  fragment now;               ///< The present instant.
  fragment due_later;         ///< When a delayed retry becomes due.
  fragment next_attempt;      ///< The attempt plus one, if its column has room.
  std::string_view locking;   ///< Ends a select that locks its rows.
  /// What a row without a lease holds. The column's default is NULL, or an
  /// instant in the past where the column may not be NULL.
  std::string_view no_lease = "DEFAULT";
  /// Whether settlements return the ids of the rows that they have changed.
  bool returns_ids = false;
  history_style history{};
  /// Moves a dead letter to another table by one statement. Empty where this
  /// takes an INSERT and a DELETE.
  std::function<statement(const spelling&, const subscription&)> move_at_once{};
  /// Like `held`, but skips locked rows. Empty where an extension runs
  /// `event::try_lock` first, and where rows have no locks.
  std::function<std::vector<fragment>(const spelling&)> held_and_unlocked{};
};

/// Puts every settlement of the table's form. An event that the table has no
/// column for gets no statement.
void put_settlements(statement_set& to, const spelling& how);

/// Rows on their way from one table to another.
struct row_move {
  const table_name& from;
  const table_name& to;
  std::vector<table_column> columns; ///< the columns that are filled there
  std::vector<fragment> values;      ///< a value for each of these
  std::vector<fragment> which;       ///< the conditions that find the rows
  std::string_view keeping_ids = ""; ///< lets an insert choose its ids
};

/// Copies rows and deletes the originals. Both belong in one transaction.
std::vector<statement> move_rows(const dialect& speaks, const row_move& how);

/// The columns that a row takes along to the table of dead letters: those that
/// both tables have, without the lease (C-041, X-9).
std::vector<table_column> moved_columns(const subscription& s);

/// The values of these columns: those of the row, the reason why its last
/// delivery failed, and a line more of its history. The id becomes the next
/// free one where a dead letter has it already (F11).
/// @param from the table or subquery that the row is read from.
std::vector<fragment> moved_values(const spelling& how, const subscription& s,
                                   const fragment& from);

} // namespace inbox::sql
