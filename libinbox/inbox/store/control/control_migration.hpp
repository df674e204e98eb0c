#pragma once

#include "inbox/store/control_table.hpp"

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

/// Creates the control table beside `queue_table` on a database with a search
/// path, where the unqualified name has so far led to the table `legacy`.
///
/// The new table gets the privileges of `legacy`. If it comes first in the
/// path, processes of release 3c8a5c5 use it from then on. So it also gets the
/// rows in the same transaction, and no pause or schedule position is lost.
///
/// If the server refuses, the error contains that transaction as SQL.
expected<void> migrate_control_table(connection& database, const dialect& sql,
                                     const table_name& legacy,
                                     const table_name& queue_table);

} // namespace inbox
