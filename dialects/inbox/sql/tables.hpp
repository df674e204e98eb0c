#pragma once

#include "inbox/sql/examine.hpp"

namespace inbox::sql {

/// What a queue does with one of its two tables.
struct table_use {
  bool is_queue = true; ///< false for the table of dead letters
  bool updates = false;
  bool deletes = false;
};

table_use use_of(const subscription& of, const table_name& which);

/// Advises on tables that refer to this one and do not say what becomes of
/// their rows when a row here is deleted (F12).
/// @param referring the names of these tables; empty without one.
findings check_references(const table_name& of, const std::string& referring);

/// Advises on attempts that do not begin at 1, as the column's default or the
/// newest rows show.
findings check_first_attempt(const check_context& p,
                             std::span<const stored_column> there,
                             bool reads_rows = true);

/// A type as the database calls it, and how its values read.
struct type_name {
  std::string_view name;
  value_kind kind;
};

/// Reads what a database told of a table's columns. Each row has the name, the
/// declared type, the type's name among the known ones, the default, and
/// whether the column may be NULL, is filled in, is computed and is unique. A
/// column of an unknown type may hold anything.
std::vector<stored_column> columns_from(const row_set& told,
                                        std::span<const type_name> known);

} // namespace inbox::sql
