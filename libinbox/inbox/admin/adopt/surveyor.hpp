#pragma once

#include <format>
#include <string>
#include <vector>

#include "inbox/statements/dialect.hpp"
#include "inbox/statements/table_facts.hpp"

namespace inbox::adopt {

/// Catalog queries about one table. Each takes `arguments` and returns one
/// column of text.
struct catalog_queries {
  std::vector<value> arguments;
  std::string primary_key; ///< Its columns, in order.
  /// SQL text with the table's `CHECK (...)` clauses. The labels of an enum
  /// column are returned as `CHECK (column IN (...))`.
  std::string checks;
  std::string index_names;
  std::string leading_columns; ///< The first column of each complete index.
  std::string referring_tables;
  std::string unique_indexes; ///< Has two columns: see `unique_index`.
};

/// One database's pieces of SQL. In the patterns, `{0}` is a quoted column.
struct survey_syntax {
  std::string_view now;         ///< as a time column stores it
  std::string_view text_prefix; ///< `{1}` is the number of characters.
  std::string_view has_passed = "{0} <= {1}"; ///< `{1}` is `now`.
  /// The type of a time column that is added to a table with rows.
  std::string_view time_type;
  /// Follows that type for a due time. Without it, NULL counts as due.
  std::string_view due_default{};
  /// CREATE INDEX names the schema before the index, and not before the table.
  bool index_in_schema = false;
};

/// The SQL that differs between databases when a table is adopted. A `database`
/// that has tables derives from this class as well.
class surveyor {
public:
  virtual ~surveyor() = default;

  virtual catalog_queries catalog(const dialect& sql,
                                  const table_name& table) const = 0;

  virtual survey_syntax syntax() const = 0;

  /// The type that the column's declaration suggests.
  virtual column_type intended_type(const stored_column& column) const {
    return column.type;
  }

  /// Whether an index can hold the column's whole values.
  virtual bool is_indexable(const stored_column&) const { return true; }

  /// An expression for the first characters of a value, as text that compares
  /// exactly. @param column is quoted.
  std::string text_prefix(const std::string& column,
                          std::size_t characters) const {
    return std::vformat(syntax().text_prefix,
                        std::make_format_args(column, characters));
  }

  /// A condition: the column's time is not in the future.
  /// @param column is quoted.
  std::string has_passed(const std::string& column) const {
    const auto sql = syntax();
    return std::vformat(sql.has_passed, std::make_format_args(column, sql.now));
  }

  /// A literal that means `text` under every session setting.
  virtual std::string text_literal(std::string_view text) const = 0;
};

} // namespace inbox::adopt
