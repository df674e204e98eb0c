#pragma once

// Portable statements for many rows. Each uses only a few different texts, so
// that a connection keeps few of them prepared.

#include "inbox/statements/driver.hpp"

namespace inbox::detail {

/// The text of a statement and the values of its placeholders.
class sql_text {
public:
  explicit sql_text(const dialect& sql) : sql_{&sql} {}

  /// Appends SQL as it is.
  sql_text& text(std::string_view sql);
  /// Appends a quoted identifier.
  sql_text& name(std::string_view identifier);
  /// Appends a quoted table name.
  sql_text& name(const table_name& table);
  /// Appends a placeholder.
  sql_text& bind(value argument);
  /// Appends "(?, ?)", padded with the last value to a power of two.
  /// @pre `list` is not empty.
  sql_text& bind_list(std::span<const value> list);
  /// Appends "CASE key WHEN ? THEN ? ... ELSE column END", padded likewise.
  /// @pre there is one value for each key, and at least one.
  sql_text& bind_case(std::string_view key, std::span<const value> keys,
                      std::string_view column, std::span<const value> values);

  /// Runs the statement.
  expected<execution> run(connection& database) const;
  /// Passes the text and the values to `runner`.
  template <class Runner>
  auto run_with(const Runner& runner) const {
    return runner(text_, values_);
  }

private:
  const dialect* sql_;
  std::string text_;
  std::vector<value> values_;
};

/// What follows the columns in the CREATE TABLE of a table of the library's
/// own. MySQL's default engine may have no transactions.
std::string table_options(const dialect& sql);

/// How many of the first values fit one statement: at most 128, and at most
/// 2 MiB unless the first one is larger.
std::size_t chunk_size(std::span<const value> values);

/// Runs `INSERT INTO table (columns) VALUES ...` for values that are given row
/// after row.
expected<void> insert_rows(connection& database, const dialect& sql,
                           const table_name& table,
                           std::span<const std::string_view> columns,
                           std::span<const value> values);

/// Sets a column of each of these jobs to its own value.
expected<void> set_column(connection& database, const dialect& sql,
                          const table& jobs, column_role role,
                          std::span<const value> ids,
                          std::span<const value> values);

} // namespace inbox::detail
