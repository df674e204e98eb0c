#pragma once

// Release 3c8a5c5 looked `inbox_control` up through the search path of
// Postgres, and could so write a queue's rows into another schema's table. Up
// to 0.5.0, schedules stayed there if their user could not create a table.
// `migrate` copies such rows once. Until then, whatever depends on one refuses.

#include "inbox/store/control_table.hpp"
#include "inbox/table/subscription.hpp"

namespace inbox {

/// The name of the control table in the schema that `queue_table` names.
inline table_name control_table_name(const table_name& queue_table) {
  return *table_name::make(queue_table.schema(), "inbox_control");
}

/// Whether reading a control table failed in a way that a retry does not fix.
inline bool is_control_refusal(const failure& why) {
  return why.code() == errc::statement || why.code() == errc::schema;
}

/// On Postgres, lets the readers of `queue_table` read its new control table.
/// Its writers may write there if they could have created that table
/// themselves. Errors are left to `doctor`, since another process may be
/// granting the same.
void share_control_table(connection& database, const dialect& sql,
                         const table_name& queue_table);

/// The control table of another schema, to which the search path leads.
struct old_control_table {
  table_name name;
  bool is_readable = false;
  std::vector<control_line> rows{};
  /// The pauses, cancellations and schedule positions that the queue's own
  /// control table still has to get, as they will be stored there.
  std::vector<control_line> unconverted{};

  /// Whether it has unconverted rows, or a cursor of this queue's schedules.
  [[nodiscard]] bool has_rows_for(const subscription& queue,
                                  const table_name& resolved) const;

  /// The error for work that depends on one of `unconverted`.
  [[nodiscard]] failure needs_migration() const;
};

/// @param spelt the queue's table as the user names it.
/// @param resolved that table with its schema.
/// @returns nothing unless the search path leads to another schema's table.
expected<std::optional<old_control_table>>
find_old_control_table(connection& database, const dialect& sql,
                       const table_name& spelt, const table_name& resolved);

/// As `find_old_control_table`, but also finds a table that a conversion has
/// hidden. That can still hold the schedule cursors of other queues.
expected<std::optional<old_control_table>>
find_conversion_source(connection& database, const dialect& sql,
                       const table_name& spelt, const table_name& resolved);

/// Gives the control table beside `resolved` the grants of the table `old`.
expected<void> copy_control_grants(connection& database, const dialect& sql,
                                   const table_name& old,
                                   const table_name& resolved);

/// Copies the unconverted rows into the control table beside `resolved`, and
/// creates that if needed. The originals stay, because they may hold the queues
/// of other schemas too. A row records the copy, so that a second call does not
/// bring back a pause that was lifted since.
/// @pre a transaction is open, and holds the migration lock.
expected<void> convert_control_rows(connection& database, const dialect& sql,
                                    const subscription& queue,
                                    const table_name& resolved);

} // namespace inbox
