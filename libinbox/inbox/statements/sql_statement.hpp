#pragma once

// INSERT statements that the caller runs, with any database client.

#include <cstdint>
#include <string>
#include <vector>

#include "inbox/describe/new_rows.hpp"
#include "inbox/statements/pool.hpp"

namespace inbox {

/// How a client library writes placeholders.
enum class placeholder_style : std::uint8_t {
  native,        ///< `$1` on Postgres, and `?` on the other databases
  dollar,        ///< `$1`, `$2`
  question_mark, ///< `?`, as in Qt SQL
  named,         ///< `:v1`, `:v2`, as in SOCI
};

/// The database and the client that a statement is written for.
struct sql_format {
  pool database; ///< Selects the SQL dialect. No connection is opened.
  /// What the client expects.
  placeholder_style placeholders = placeholder_style::native;
};

/// One statement for the caller's transaction. It has no result to read, and
/// works in any time zone and character set.
struct sql_statement {
  /// The SQL. It depends on the values, so do not run it with other values.
  std::string text;
  /// One for each placeholder, in order. Bind each as text, unchanged. None is
  /// NULL or has a zero byte. They are UTF-8 for SQLite, and otherwise ASCII.
  std::vector<std::string> values;
};

/// What a statement does beside adding its row.
struct insert_options {
  /// On Postgres: wakes the services that use `listen_notify` at the commit.
  bool notify = false;
};

namespace detail {

expected<sql_statement> statement_for_row(const sql_format& format,
                                          const table& target,
                                          const new_rows& row,
                                          insert_options options);

} // namespace detail

/// The INSERT that adds a job to any queue. It adds nothing if the job's unique
/// key is taken. A delay counts from this call, which does no I/O.
/// @returns `errc::invalid_setting` for a job that replaces its duplicate,
/// which
///          takes several statements; `errc::wrong_type` for binary data in a
///          text column; `errc::missing_role` if the table lacks a column.
expected<sql_statement> insert_statement(const sql_format& format,
                                         const subscription& queue,
                                         const new_row& row,
                                         insert_options options = {});

/// The INSERT that adds a described struct to its table.
template <described Row>
expected<sql_statement> insert_statement(const sql_format& format,
                                         const Row& row,
                                         insert_options options = {}) {
  return to_table<Row>().and_then([&](const table& target) {
    return detail::statement_for_row(
      format, target, rows_of(std::span<const Row>{&row, 1}), options);
  });
}

} // namespace inbox
