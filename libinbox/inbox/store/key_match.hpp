#pragma once

// Finds rows by many keys of several columns, with one index lookup for each
// key, whatever the table's statistics say.

#include "inbox/store/executor.hpp"

namespace inbox::store {

struct key_match {
  std::string table; ///< such as "{inbox_messages}"
  /// For one key, over the primary key's columns: "a = ? AND b > ?".
  std::string condition;
  /// Those of the condition, key after key. They are texts or integers.
  std::span<const value> values;
  /// Columns whose order only the primary key gives, if another index competes.
  std::string order{};
  std::string group{}; ///< for GROUP BY, if the columns have aggregates
};

/// `(condition) OR (condition)` for some of the keys' values, padded like a
/// list.
[[nodiscard]] sql::fragment any_key_of(const key_match& keys,
                                       std::span<const value> values);

/// The rows come in any order.
expected<std::vector<row>> select_matching(const executor& tables,
                                           const std::string& columns,
                                           const key_match& keys);

/// @pre no other transaction updates these rows.
expected<void> delete_matching(const executor& tables, const key_match& keys);

} // namespace inbox::store
