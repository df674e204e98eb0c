#pragma once

#include <string_view>

namespace inbox {

class dialect;

/// What differs between databases in the SQL that all dialects share. The
/// defaults apply to a database that the library does not know.
struct dialect_traits {
  // Pieces of SQL. Each is empty if the database has no such thing.

  /// Ends a SELECT that locks rows, and writes no new version of them.
  std::string_view row_lock{};
  /// Begins a SELECT with SKIP LOCKED while lock waits are turned off.
  std::string_view skip_locked_prefix{};
  std::string_view table_options{}; ///< `{options}` in the store's statements
  std::string_view spare_room{};    ///< `{spare_room}` in those statements
  /// The types to which a number that is bound as text must be cast.
  std::string_view integer_cast{};
  std::string_view real_cast{};
  /// What an UPDATE assigns to reset a column that has no declared default.
  std::string_view reset_value = "DEFAULT";
  /// An expression of the column `$` that compares byte by byte with UTF-8,
  /// where `=` follows a collation and so may ignore case, accents or trailing
  /// spaces.
  std::string_view exact_text{};

  // What statements can do.

  bool has_arrays = false;        ///< as values, with `unnest` and LATERAL
  bool has_writable_ctes = false; ///< One statement can write several tables.
  bool has_index_hints = false;   ///< FORCE INDEX and IGNORE INDEX
  bool has_partial_indexes = true;
  bool has_on_duplicate_key = false; ///< in place of ON CONFLICT
  /// ON CONFLICT DO UPDATE needs no list of columns, and applies to any index.
  bool has_untargeted_upsert = false;
  bool has_statement_variables = false; ///< A statement can set its own modes.
  bool has_octet_length = true;
  bool has_privilege_functions = false; ///< such as `has_table_privilege`
  bool has_notifications = false;       ///< see `dialect::announcement`
  bool can_defer_payloads = false;      ///< see `table::defers_payloads`
  /// RETURNING exists for an UPDATE, and saves a round trip.
  bool prefers_returning = false;

  // How the database behaves.

  bool pipelines_reads = false;        ///< see `connection::read_pipelined`
  bool error_ends_transaction = false; ///< All later statements in it fail.
  /// The index entry of a deleted or updated row stays until a later cleanup.
  bool keeps_dead_index_entries = false;
  /// Given `a = x AND b > y`, an index scan may begin at the first entry of x.
  bool equality_hides_range = false;

  // What columns can hold.

  bool has_rfc3339_times = true;     ///< also `infinity` and `-infinity`
  bool has_four_digit_years = false; ///< Times end at the years 1000 and 9999.

  // How it reads the text of a statement.

  bool has_dollar_placeholders = false; ///< `$1`, and no `?`
  bool has_dollar_quotes = false;       ///< `$tag$text$tag$`
  bool has_hash_comments = false;       ///< from `#` to the end of the line
  bool has_backslash_escapes = false;   ///< in all strings, not only `E'...'`

  /// False if one lock covers all writes, as in SQLite.
  [[nodiscard]] constexpr bool has_row_locks() const noexcept {
    return !row_lock.empty();
  }
};

/// The traits of the database that the dialect names. They follow the name and
/// not the class, so that a custom dialect that wraps a built-in one has them.
[[nodiscard]] const dialect_traits& traits_of(const dialect& sql) noexcept;

} // namespace inbox
