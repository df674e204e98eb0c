#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "inbox/table/custom_text.hpp"
#include "inbox/table/table.hpp"

/// How the placeholders of a custom insert name a table's columns.
namespace inbox::detail {

/// The position of the column that `:name` stands for. A role takes precedence
/// over a column name.
inline std::optional<std::uint16_t> insert_column(const table& target,
                                                  std::string_view name) {
  for (const auto role : named_roles)
    if (const auto position = target.position(role);
        position && to_string(role) == name)
      return static_cast<std::uint16_t>(*position);
  const auto columns = target.columns();
  const auto found = std::ranges::find(columns, name, &table_column::name);
  if (found == columns.end())
    return std::nullopt;
  return static_cast<std::uint16_t>(found - columns.begin());
}

/// The name of a column's placeholder, as messages recommend it.
inline std::string insert_name(const table_column& column) {
  return ":"
         + (column.role < column_role::data
              ? std::string{to_string(column.role)}
              : column.name);
}

/// Whether every custom insert of the table uses the column at that position.
inline bool insert_uses(const table& target, std::size_t position) {
  return std::ranges::all_of(target.custom(), [&](const custom_event& custom) {
    if (custom.what != event::insert)
      return true;
    for (std::string_view sql = custom.texts.front(); !sql.empty();)
      if (insert_column(target, next_custom_step(sql).name) == position)
        return true;
    return false;
  });
}

inline expected<void> check_insert_text(const table& target,
                                        std::string_view sql) {
  while (!sql.empty()) {
    const auto name = next_custom_step(sql).name;
    if (name.empty() || name == "now" || insert_column(target, name))
      continue;
    std::string names = ":now";
    for (const auto& column : target.columns())
      names += ", " + insert_name(column);
    return refuse(errc::invalid_description,
                  "the custom insert uses :" + std::string{name}
                    + ", which is not a role or a column of the description; "
                      "its values are "
                    + names);
  }
  return {};
}

/// Checks the table's custom inserts against its columns.
inline expected<void> check_inserts(const table& target) {
  const auto* key = target.find(column_role::unique_key);
  for (const auto& custom : target.custom()) {
    if (custom.what != event::insert)
      continue;
    if (key != nullptr && key->replaces)
      return refuse(errc::invalid_description,
                    "the unique key replaces rows by an UPDATE, which would "
                    "bypass the custom insert; remove one of the two");
    if (auto checked = check_insert_text(target, custom.texts.front());
        !checked)
      return checked;
  }
  return {};
}

} // namespace inbox::detail
