#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "inbox/statements/table_facts.hpp"
#include "inbox/table/table_name.hpp"

/// Proposes a description for a job table that already exists.
namespace inbox::adopt {

/// The number of rows that a survey samples: those with the highest keys.
inline constexpr std::size_t sampled_rows = 10'000;
/// The number of distinct values that a survey keeps per column.
inline constexpr std::size_t sampled_values = 100;
/// The number of characters that a survey reads of each value.
inline constexpr std::size_t sampled_characters = 256;

/// A value that occurs in the sampled rows.
struct sampled_value {
  std::string text;       ///< The value as text.
  std::uint64_t rows = 0; ///< The sampled rows that have it.
};

/// One column of an existing table.
struct column_survey {
  stored_column stored; ///< Its name, type and constraints.
  /// Its default, if that is a constant.
  std::optional<std::string> default_value{};
  /// The values that its enum type or a CHECK constraint allows, if listed.
  std::vector<std::string> labels{};
  /// The most frequent values first. Empty for JSON and binary columns.
  std::vector<sampled_value> values{};
  std::uint64_t nulls = 0;      ///< The sampled rows in which it is NULL.
  bool has_more_values = false; ///< `values` was cut off.
  bool is_checked = false;      ///< A CHECK constraint refers to it.
  bool leads_index = false;     ///< It is the first column of an index.
  bool is_indexable = true;     ///< An index can hold its whole values.
  std::uint64_t future_rows
    = 0; ///< The sampled rows with a later time than now.

  /// The column's name.
  const std::string& name() const noexcept { return stored.name; }
};

/// A unique index other than the primary key.
struct unique_index {
  std::string name;       ///< As the catalog has it.
  std::string definition; ///< SQL that names its columns, and its condition.
};

/// An existing table: its catalog entries and a sample of its values.
struct table_survey {
  table_name name;                             ///< As the user gave it.
  std::vector<column_survey> columns{};        ///< In the table's order.
  std::vector<std::string> primary_key{};      ///< Its columns; may be empty.
  std::vector<std::string> index_names{};      ///< Of this table's indexes.
  std::vector<std::string> referring_tables{}; ///< With foreign keys to it.
  bool has_row_locks = true; ///< The database supports the row lock form.
  std::vector<unique_index> unique_indexes{}; ///< Also those of its partitions.
};

} // namespace inbox::adopt
