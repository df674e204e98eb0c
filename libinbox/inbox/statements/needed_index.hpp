#pragma once

#include <optional>
#include <string>
#include <vector>

#include "inbox/statements/driver.hpp"

namespace inbox {

/// An index that a table must have.
struct needed_index {
  std::string name{};       ///< without quotes
  std::string ending{};     ///< of the name, such as "_claim"
  std::string definition{}; ///< the columns in parentheses, and any WHERE
  bool is_unique = false;
  /// Returns a number above 0 if the table has a suitable index. If this is
  /// empty, an index suits if it has this name or this definition.
  std::string find{};
  /// Whether an index on the beginning of a long column is enough.
  bool allows_prefix = false;

  /// The name to use if `name` is taken, and for a partition.
  std::string spare_name(const std::string& number) const {
    return "inbox_" + number + ending;
  }
};

/// Splits SQL at each separator outside quotes and line comments. Leaves out
/// blank parts, and the white space before each part.
std::vector<std::string> split_sql(std::string_view text, char separator);

/// Reads a CREATE INDEX, or a KEY line of a table, as the dialects write them.
/// @returns nothing for any other text.
std::optional<needed_index> parse_index(std::string_view text,
                                        const table_name& table);

/// What a table has of a needed index.
struct index_state {
  enum class kind : std::uint8_t { missing, invalid, valid };

  kind is = kind::missing;
  /// A free name if the index is missing. Empty if a user's index suits.
  std::string name{};
  std::string definition{}; ///< as the database reports it
  bool is_attached = false; ///< to the index of a partitioned table
};

/// @param list returns the name and the definition of each index, and as 0 or 1
///        whether it is valid, unique, attached and on this table. It includes
///        any other object that has taken the needed name.
/// @param number makes the spare name differ from those of other tables.
expected<index_state> read_index_state(connection& link,
                                       const needed_index& index,
                                       const std::string& list,
                                       const std::string& number);

} // namespace inbox
