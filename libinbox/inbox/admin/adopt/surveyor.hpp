#pragma once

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

/// The SQL that differs between databases when a table is adopted. A `database`
/// that has tables derives from this class as well.
class surveyor {
public:
  virtual ~surveyor() = default;

  virtual catalog_queries catalog(const dialect& sql,
                                  const table_name& table) const = 0;

  /// The type that the column's declaration suggests.
  virtual column_type intended_type(const stored_column& column) const {
    return column.type;
  }

  /// Whether an index can hold the column's whole values.
  virtual bool is_indexable(const stored_column&) const { return true; }

  /// An expression for the first characters of a value, as text that compares
  /// exactly. @param column is quoted.
  virtual std::string text_prefix(const std::string& column,
                                  std::size_t characters) const = 0;

  /// An expression for the current time, as a time column stores it.
  virtual std::string now() const = 0;

  /// A condition: the column's time is not in the future.
  /// @param column is quoted.
  virtual std::string has_passed(const std::string& column) const {
    return column + " <= " + now();
  }

  /// A literal that means `text` under every session setting.
  virtual std::string text_literal(std::string_view text) const = 0;

  /// The type and default of a time column that is added to a table with rows.
  virtual std::string time_definition(column_role role) const = 0;

  /// Creates an index on a table's id column. @param id is quoted.
  virtual std::string id_index(const dialect& sql, const table_name& table,
                               const std::string& id) const {
    return "CREATE INDEX " + sql.quote("inbox_id_" + table.name()) + " ON "
           + sql.quote_table(table) + " (" + id + ");";
  }
};

} // namespace inbox::adopt
