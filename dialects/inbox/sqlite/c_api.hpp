#pragma once

// `sqlite3*` as a target for jobs, outbox records, signals and messages. They
// commit with the connection's transaction, or at once without one. Threads may
// share a handle in SQLite's serialized mode. The handle must come from the
// SQLite library that libinbox is linked with.

#include <concepts>

#include <sqlite3.h>

#include "inbox/delivery/seen.hpp"
#include "inbox/job_queue.hpp"
#include "inbox/sqlite/pool.hpp"
#include "inbox/workflow/job_signal.hpp"

namespace inbox::sqlite {

namespace detail {

expected<std::vector<row_id>> enqueue_many(sqlite3* handle, const table& target,
                                           const new_rows& rows);
expected<signal_result> send_signal(sqlite3* handle, const subscription& queue,
                                    const job_signal& signal, time_point now);

} // namespace detail

/// Adds all rows or none to any queue.
/// @param now the instant that delays count from.
/// @returns their ids, in order; `errc::invalid_setting` for a null handle.
expected<std::vector<row_id>> enqueue_many(sqlite3* handle,
                                           const subscription& queue,
                                           std::span<const new_row> rows,
                                           time_point now = host_now());

/// Adds described structs to their table, all or none.
template <described_rows Rows>
expected<std::vector<row_id>> enqueue_many(sqlite3* handle, const Rows& rows) {
  using row = std::ranges::range_value_t<Rows>;
  return to_table<row>().and_then([&](const table& target) {
    return detail::enqueue_many(handle, target,
                                rows_of(std::span<const row>{rows}));
  });
}

/// Adds a row to any queue.
/// @returns its id, or that of the row that has its unique key.
inline expected<row_id> enqueue(sqlite3* handle, const subscription& queue,
                                const new_row& row,
                                time_point now = host_now()) {
  return inbox::detail::only_id(enqueue_many(handle, queue, {&row, 1}, now));
}

/// Adds a described struct to its table.
template <described Row>
expected<row_id> enqueue(sqlite3* handle, const Row& row) {
  return inbox::detail::only_id(
    sqlite::enqueue_many(handle, std::span<const Row>{&row, 1}));
}

} // namespace inbox::sqlite

namespace inbox {

/// Jobs commit with the connection's transaction, or at once without one.
template <>
struct job_target<sqlite3*> {
  /// Adds all rows or none.
  static expected<std::vector<row_id>> add(sqlite3* handle,
                                           const subscription& queue,
                                           std::span<const new_row> rows,
                                           const job_options&) {
    return sqlite::enqueue_many(handle, queue, rows);
  }
};

/// Signals commit with the connection's transaction, or at once without one.
template <>
struct signal_target<sqlite3*> {
  /// See `inbox::send_signal`.
  static expected<signal_result>
  send(sqlite3* handle, const subscription& queue, const job_signal& signal) {
    return sqlite::detail::send_signal(handle, queue, signal, host_now());
  }
};

/// Remembers a message in the connection's transaction.
/// @returns whether it was remembered before.
template <std::same_as<sqlite_db> Db = sqlite_db>
expected<bool> seen_before(sqlite3* handle, std::string message_id) {
  return detail::remember_message(
    std::move(message_id), [handle](const table& target, const new_rows& row) {
      return sqlite::detail::enqueue_many(handle, target, row);
    });
}

} // namespace inbox
