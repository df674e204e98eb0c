#pragma once

#include <algorithm>
#include <span>
#include <string>
#include <vector>

#include "inbox/statements/finding.hpp"
#include "inbox/table/column_type.hpp"
#include "inbox/values/value.hpp"

namespace inbox {

/// A column as the database has it.
struct stored_column {
  std::string name;
  std::string declared{}; ///< its type in the database's words
  column_type type = column_type::unknown;
  /// What its values read as, the likeliest first; empty when nobody knows.
  std::vector<value_kind> holds{};
  std::string initial{}; ///< its default, as SQL
  bool may_be_null = true;
  bool is_filled = false;   ///< An insert may leave it out all the same.
  bool is_computed = false; ///< Takes no value of an insert's.
  bool is_unique = false;   ///< No two rows have the same value.
  /// The smallest step of time that it is known to keep.
  duration time_step = std::chrono::seconds{1};
  /// Whether an index can hold its value as text.
  bool has_indexable_text = true;
};

/// The column of that name; null without one. Databases differ in whether case
/// counts: one that differs in it alone will do where no other is there.
template <class Column>
Column* find_named(std::span<Column> all, std::string_view name) noexcept {
  const auto lower = [](char c) {
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  };
  Column* found = nullptr;
  for (auto& c : all)
    if (c.name == name)
      return &c;
    else if (std::ranges::equal(c.name, name, {}, lower, lower))
      found = &c;
  return found;
}

/// What a database tells of one table.
struct table_facts {
  std::vector<stored_column> columns; ///< in the table's order
  /// What stands in the way of the queue that uses it: an engine, a right.
  findings found{};
};

} // namespace inbox
