#pragma once

// libpq's `PGconn*` as a target for jobs, outbox records, signals and messages.
// They commit with the connection's transaction. The calls block, and replace
// the connection's unnamed prepared statement. They return
// `errc::invalid_setting` if it is null, busy or in pipeline mode.

#include <concepts>

#include "inbox/delivery/seen.hpp"
#include "inbox/job_queue.hpp"
#include "inbox/postgres/enqueue.hpp"
#include "inbox/postgres/pool.hpp"
#include "inbox/workflow/job_signal.hpp"

/// As <libpq-fe.h> declares it.
using PGconn = struct pg_conn;

namespace inbox::postgres {

namespace detail {

expected<row_id> enqueue(PGconn* handle, const table& target,
                         const new_rows& row, enqueue_options options);
expected<std::vector<row_id>> enqueue_many(PGconn* handle, const table& target,
                                           const new_rows& rows,
                                           enqueue_options options);
expected<signal_result> send_signal(PGconn* handle, const subscription& queue,
                                    const job_signal& signal);

} // namespace detail

/// Adds a row to any queue. Without a transaction it commits at once. If the
/// server refuses the row, the transaction has failed.
/// @param now the instant that the delay counts from.
/// @returns its id, or that of the row that has its unique key;
///          `errc::outcome_unknown` if the connection was lost outside a
///          transaction.
expected<row_id> enqueue(PGconn* handle, const subscription& queue,
                         const new_row& row, enqueue_options options = {},
                         time_point now = host_now());

/// Adds a described struct to its table.
template <described Row>
expected<row_id> enqueue(PGconn* handle, const Row& row,
                         enqueue_options options = {}) {
  return to_table<Row>().and_then([&](const table& target) {
    return detail::enqueue(handle, target,
                           rows_of(std::span<const Row>{&row, 1}), options);
  });
}

/// Adds all rows or none to any queue. It needs a transaction, which stays
/// usable if the server refuses a row.
/// @returns their ids, in order.
expected<std::vector<row_id>> enqueue_many(PGconn* handle,
                                           const subscription& queue,
                                           std::span<const new_row> rows,
                                           enqueue_options options = {},
                                           time_point now = host_now());

/// Adds described structs to their table, all or none.
template <described_rows Rows>
expected<std::vector<row_id>> enqueue_many(PGconn* handle, const Rows& rows,
                                           enqueue_options options = {}) {
  using row = std::ranges::range_value_t<Rows>;
  return to_table<row>().and_then([&](const table& target) {
    return detail::enqueue_many(handle, target,
                                rows_of(std::span<const row>{rows}), options);
  });
}

} // namespace inbox::postgres

namespace inbox {

/// Jobs commit with the connection's transaction.
template <>
struct job_target<PGconn*> {
  /// Adds one row; without a transaction it commits at once.
  static expected<row_id> add_one(PGconn* handle, const subscription& queue,
                                  const new_row& row,
                                  const job_options& options) {
    return postgres::enqueue(handle, queue, row, {.announce = options.notify});
  }

  /// Adds all rows or none. Needs a transaction.
  static expected<std::vector<row_id>> add(PGconn* handle,
                                           const subscription& queue,
                                           std::span<const new_row> rows,
                                           const job_options& options) {
    return postgres::enqueue_many(handle, queue, rows,
                                  {.announce = options.notify});
  }
};

/// Signals commit with the connection's transaction.
template <>
struct signal_target<PGconn*> {
  /// See `inbox::send_signal`. Needs a transaction.
  static expected<signal_result> send(PGconn* handle, const subscription& queue,
                                      const job_signal& signal) {
    return postgres::detail::send_signal(handle, queue, signal);
  }
};

/// Remembers a message in the connection's transaction.
/// @returns whether it was remembered before.
template <std::same_as<postgres_db> Db = postgres_db>
expected<bool> seen_before(PGconn* handle, std::string message_id) {
  return detail::remember_message(
    std::move(message_id), [handle](const table& target, const new_rows& row) {
      return postgres::detail::enqueue_many(handle, target, row, {});
    });
}

} // namespace inbox
