#pragma once

#include <functional>
#include <span>
#include <vector>

#include "inbox/table/new_row.hpp"
#include "inbox/table/subscription.hpp"
#include "inbox/values/value.hpp"

namespace inbox {

/// How a row treats the job that has its unique key.
struct debounce_rule {
  duplicate on_duplicate = duplicate::keep; ///< as in `new_row`
  /// A job that was added before this instant keeps its due time.
  std::optional<time_point> overdue_before{};
  /// The group of the queue's dead letters, whose keys count as the queue's.
  std::optional<std::string> dead_group{};
};

/// What rows write that write the same columns.
struct row_values {
  std::vector<std::uint16_t> columns; ///< positions in `table::columns()`
  std::vector<value> values;          ///< one for each, row after row
  debounce_rule debounce{};           ///< of the last row
  /// The request key of the last row, and the group in which that counts.
  std::optional<std::string> request_key{};
  std::string request_group{}; ///< valid beside a request key
};

/// Rows to add to a table, of either kind: told one after the other, so that
/// thousands of payloads need not be copied first.
struct new_rows {
  /// How many there are.
  std::size_t count = 0;
  /// Called once for each row, in order: replaces the columns of `to`, and puts
  /// the row's values behind those that are there.
  std::function<expected<void>(std::size_t at, row_values& to)> at;
  /// Whether somebody has a row in work is told by this instant.
  time_point now = host_now();
  /// Whether one may replace a job or has a request key, which takes a
  /// transaction.
  bool debounces = false;
};

/// Puts what a row writes behind what is there. The id is the database's to
/// fill in; a generated column is written only when `row` sets it, and so are
/// data columns never.
/// @param now the instant the delay counts from.
/// @returns `errc::missing_role` when `row` sets what the table has no column
///          for, and `errc::undecodable` for a header that is no UTF-8.
expected<void> put_values(const subscription& queue, const new_row& row,
                          time_point now, row_values& to);

/// Gives the last row of `to` the headers of this thread's trace, unless it has
/// its own or the table has no headers column.
/// @param from where the row's values begin.
void put_trace(const table& of, std::size_t from, row_values& to);

/// The same for these rows, each when its turn comes.
/// @param queue, rows to outlive the answer.
new_rows rows_of(const subscription& queue, std::span<const new_row> rows,
                 time_point now);

} // namespace inbox
