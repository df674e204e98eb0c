#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "inbox/store/control_table.hpp"
#include "inbox/store/resolved_table.hpp"

namespace inbox {

/// Finds the control rows of one queue table, however its name is spelt.
///
/// They belong in the *home* table: `inbox_control` in the schema that the
/// queue table really is in. For rows in another schema, see
/// control_migration.hpp.
///
/// A snapshot of the catalog. Calls that take a connection wait for it.
class control_scope {
public:
  using lines = std::vector<control_line>;

  /// @param sql outlives the result.
  static expected<control_scope> find(connection& database, const dialect& sql,
                                      const table_name& queue_table);

  const resolved_table& queue_table() const noexcept { return table_; }
  control_table home() const { return {*sql_, table_.name}; }
  bool has_home() const noexcept { return has_home_; }

  /// A query that returns a row once the home table has been created.
  /// Empty if this snapshot has it.
  const std::string& awaited_lookup() const noexcept { return awaited_; }

  /// Set if a pause could be stored where this connection cannot see it.
  const std::optional<failure>& blind_spot() const noexcept {
    return blind_spot_;
  }

  /// Fails if another schema's table holds an unconverted pause or
  /// cancellation of the queue table.
  expected<void> check_pauses_converted(connection& database) const;
  /// Fails if another schema's table holds that schedule's position.
  expected<void> check_schedule_converted(connection& database,
                                          std::string_view schedule) const;

  /// Creates the home table unless it exists. Fails if there are unconverted
  /// rows, which the new table could hide.
  expected<void> create_home(connection& database);

  /// The pauses and cancellations of the queue table, named as it is spelt.
  expected<lines> read(connection& database) const;
  /// Selects those from all rows of the home table. No I/O.
  lines select(std::span<const control_line> stored) const;

  /// Adds a pause or a cancellation. @pre `has_home()`
  /// @returns false if the home table had it already.
  expected<bool> add(connection& database, const control_line& line) const;
  /// @returns false unless the row's value was `from`.
  expected<bool> change(connection& database, const control_line& line,
                        const std::string& from) const;
  /// Removes a row under every spelling. @returns false if there was none.
  expected<bool> remove(connection& database, const control_line& line) const;

private:
  control_scope(const dialect& sql, table_name spelt, resolved_table table)
    : sql_{&sql}, spelt_{std::move(spelt)}, table_{std::move(table)} {}

  expected<void> locate(connection& database);
  expected<void> locate_hidden(connection& database);
  /// @param matters judges the unconverted rows.
  expected<void>
  check_converted(connection& database,
                  const std::function<bool(const lines&)>& matters) const;
  [[nodiscard]] control_line as_stored(control_line line) const;

  const dialect* sql_;
  table_name spelt_;
  resolved_table table_;
  bool has_home_ = false;
  std::string awaited_;
  std::optional<failure> blind_spot_;
};

} // namespace inbox
