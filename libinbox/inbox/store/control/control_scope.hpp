#pragma once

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
/// queue table really is in. Release 3c8a5c5 looked `inbox_control` up through
/// the search path instead, and may have found another schema's: the *legacy*
/// table. Rows that it wrote there still count, and new rows are mirrored there
/// for its processes. New pauses and cancellations end in `scoped_suffix`, and
/// count only for the tables of the schema in which they are stored.
///
/// A snapshot of the catalog. Calls that take a connection wait for it.
class control_scope {
public:
  using lines = std::vector<control_line>;

  static constexpr std::string_view scoped_suffix = " (scoped)";

  /// @param sql outlives the result.
  static expected<control_scope> find(connection& database, const dialect& sql,
                                      const table_name& queue_table);

  const resolved_table& queue_table() const noexcept { return table_; }
  control_table home() const { return {*sql_, table_.name}; }
  bool has_home() const noexcept { return has_home_; }
  std::optional<control_table> legacy() const;

  /// The control tables that exist, the home table first.
  std::vector<control_table> tables() const;

  /// A query that returns a row once this snapshot lacks a table that was
  /// created since. Empty if the home table exists.
  const std::string& awaited_lookup() const noexcept { return awaited_; }

  /// Set if a pause could be stored where this connection cannot see it.
  const std::optional<failure>& blind_spot() const noexcept {
    return blind_spot_;
  }

  /// Creates the home table unless it exists.
  expected<void> create_home(connection& database);

  /// The pauses and cancellations of the queue table, named as it is spelt.
  expected<lines> read(connection& database) const;
  /// Selects those from all rows of `tables()[index]`. No I/O.
  lines select(std::span<const control_line> stored, std::size_t index) const;

  /// Adds a pause or a cancellation. @pre `has_home()`
  /// @returns false if the home table had it already.
  expected<bool> add(connection& database, const control_line& line) const;
  /// @returns false unless the row's value was `from`.
  expected<bool> change(connection& database, const control_line& line,
                        const std::string& from) const;
  /// Removes a row under every spelling. @returns false if none counted.
  expected<bool> remove(connection& database, const control_line& line) const;

private:
  control_scope(const dialect& sql, table_name spelt, resolved_table table)
    : sql_{&sql}, spelt_{std::move(spelt)}, table_{std::move(table)} {}

  expected<void> locate(connection& database);
  expected<void> locate_beside(connection& database, const table_name& other);
  expected<void> locate_hidden(connection& database);
  std::vector<std::pair<control_table, control_line>>
  copies_of(const control_line& line) const;

  const dialect* sql_;
  table_name spelt_;
  resolved_table table_;
  bool has_home_ = false;
  std::optional<table_name> legacy_;
  std::string awaited_;
  std::optional<failure> blind_spot_;
};

} // namespace inbox
