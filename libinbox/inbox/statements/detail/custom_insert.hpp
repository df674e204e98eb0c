#pragma once

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "inbox/statements/insertion.hpp"
#include "inbox/table/detail/insert_values.hpp"

/// Adds rows by a table's custom insert.
namespace inbox::detail {

/// The custom insert with the database's placeholders.
/// @pre the table has a custom insert.
/// @returns `errc::invalid_description` if it is for other databases only.
inline expected<statement> custom_insert(const dialect& sql,
                                         const table& target) {
  const auto custom = find_custom(target.custom(), event::insert, sql.name());
  if (!custom)
    return std::unexpected(custom.error());
  std::string_view text = (*custom)->texts.front();
  text = text.substr(0, text.find_last_not_of(" \t\r\n;") + 1);
  statement insert;
  for (auto rest = text; !rest.empty();) {
    const auto step = next_custom_step(rest);
    insert.text += step.text;
    if (step.name.empty())
      continue;
    const auto column = step.name == "now" ? std::nullopt
                                           : insert_column(target, step.name);
    insert.params.push_back(
      {.what = column ? placeholder::meaning::value : placeholder::meaning::now,
       .column = column.value_or(0)});
    insert.text += sql.placeholder(insert.params.size());
  }
  if (has_word(text, "returning") || !has_word(text, "insert"))
    return insert;
  insert.text += '\n'; // ends a trailing comment
  return sql.returning_id(std::move(insert), target);
}

/// What a custom insert binds for a column that the row leaves out.
inline value default_value(const table& target, column_role role,
                           time_point now) {
  switch (role) {
    case column_role::retry_after:
    case column_role::created_at: return value{now};
    case column_role::priority: return value{0};
    case column_role::attempt: return value{target.attempts_from()};
    case column_role::headers: return value::json("{}");
    default: return {};
  }
}

/// One value for each placeholder of a custom insert.
inline std::vector<value> custom_values(const statement& insert,
                                        const table& target,
                                        const row_values& row, time_point now) {
  std::vector<value> values;
  values.reserve(insert.params.size());
  for (const auto& param : insert.params) {
    const auto found = std::ranges::find(row.columns, param.column);
    if (param.what == placeholder::meaning::now)
      values.emplace_back(now);
    else if (found == row.columns.end())
      values.push_back(
        default_value(target, target.columns()[param.column].role, now));
    else
      values.push_back(
        row.values[static_cast<std::size_t>(found - row.columns.begin())]);
  }
  return values;
}

} // namespace inbox::detail
