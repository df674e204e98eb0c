#pragma once

#include <optional>
#include <string_view>

#include "inbox/table/table.hpp"
#include "inbox/values/row.hpp"
#include "inbox/values/time.hpp"

namespace inbox {

/// NULL if the row lacks the column.
[[nodiscard]] inline value_view cell_named(const row& columns,
                                           std::string_view name) {
  const auto position = columns.find(name);
  return position ? columns.at(*position) : value_view{};
}

/// NULL if the table or the row has no column with that role.
[[nodiscard]] inline value_view cell_of(const row& columns, const table& of,
                                        column_role role) {
  const auto* column = of.find(role);
  return column ? cell_named(columns, column->name) : value_view{};
}

/// A time, which SQLite returns as text.
[[nodiscard]] inline std::optional<time_point> time_in(const value_view& cell) {
  const auto text = cell.as_text();
  return text ? parse_time(*text) : cell.as_time();
}

} // namespace inbox
