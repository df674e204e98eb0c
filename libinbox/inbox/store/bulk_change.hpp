#pragma once

// The rule of every command that changes many rows: it goes on past a row that
// it cannot change, and reports that row.

#include "inbox/admin/results.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::store {

/// Whether other rows may still be changed after a transaction has failed with
/// this error. @pre no transaction is open.
[[nodiscard]] bool concerns_rows(const executor& tables, const failure& why);

/// Adds a row whose own transaction has failed to `result`.
/// @returns the error if the command cannot go on.
[[nodiscard]] expected<void> leave_row(const executor& tables, const value& id,
                                       const failure& why,
                                       change_result& result);

/// Adds what a committed transaction has counted to the command's result.
void add_committed(const change_result& counted, change_result& result);

/// Calls `change` for all ids and, if some row is to blame for its error, again
/// for each one. It runs a transaction, and after the commit it counts the rows
/// in `result`.
/// @returns the error of the only id, or one after which no row can be changed.
[[nodiscard]] expected<void> change_all_or_each(
  const executor& tables, std::span<const value> ids,
  const std::function<expected<void>(std::span<const value>)>& change,
  change_result& result);

/// Changes one row in the open transaction, and counts it.
using row_change = std::function<expected<void>(const value&, change_result&)>;

/// Changes all rows in one transaction, so that no worker sees only some of a
/// key's rows changed. After a rejection, each row gets its own.
[[nodiscard]] expected<change_result>
change_together(const executor& tables, std::span<const value> ids,
                const row_change& change);

} // namespace inbox::store
