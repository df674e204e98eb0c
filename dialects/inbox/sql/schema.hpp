#pragma once

#include "inbox/statements/writer.hpp"

namespace inbox::sql {

/// Which of a subscription's two tables a column belongs to.
enum class place : std::uint8_t { queue, dead_letter };

/// How one database writes CREATE TABLE and CREATE INDEX.
struct schema_style {
  const dialect& speaks;
  /// Type, constraints and default of a column; attempt and status without
  /// their default.
  std::function<std::string(const table_column&, place)> definition{};
  std::string options{};      ///< what follows the queue's table
  std::string dead_options{}; ///< what follows the table of dead letters
  /// Whether CREATE INDEX names the schema before the index, and not before the
  /// table.
  bool index_in_schema = false;
  /// Whether the index is to serve nothing but claims: a database could find
  /// single rows by it, and read all of it for each.
  bool index_for_claims = false;
};

/// Creates the queue's table, the index of its claims and the table of dead
/// letters, each only if it is missing. Every statement ends with a semicolon.
std::string ddl(const subscription& s, const schema_style& style);

/// Writes a query that counts the table's indexes that begin with `columns`.
using index_counter
  = std::function<std::string(const std::vector<table_column>& columns)>;

/// What `dialect::claim_index` returns.
std::optional<index_advice> claim_index(const table& t,
                                        const schema_style& style,
                                        const index_counter& count);

/// The key index and, in the lease form, the index of running jobs. Empty
/// unless the queue is ordered by key, and for the standard table, which has
/// indexes of its own.
std::vector<index_advice> key_indexes(const subscription& s,
                                      const schema_style& style,
                                      const index_counter& count);

/// MySQL has no index of some rows alone. With processed_at behind the group,
/// the finished rows are still not in the claims' way.
std::vector<table_column> with_processed_at(const table& t,
                                            std::vector<table_column> columns);

/// A condition on one column of an index. The index begins with `columns` if
/// that many of its columns meet it: `(at = 1 AND name = 'first') OR ...`.
/// @param at the expression of the column's place in the index.
/// @param first the place of the first column.
std::string leads_index(const std::vector<table_column>& columns,
                        std::string_view at, int first, std::string_view name);

/// The columns that an index of the claims begins with: the group, and the
/// claim order without the id.
std::vector<table_column> lead_columns(const table& t);

/// The name of the index of the claims, or of another one. Each table has its
/// own, and it is short enough for every database.
std::string index_name(const table_name& t, std::string_view ending = "_claim");

/// The columns of the index that is advised. Empty when the claim order is that
/// of the ids.
std::vector<table_column> index_columns(const table& t);

} // namespace inbox::sql
