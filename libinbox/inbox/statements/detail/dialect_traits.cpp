#include "inbox/statements/detail/dialect_traits.hpp"

#include "inbox/statements/dialect.hpp"

namespace inbox {

namespace {

constexpr dialect_traits postgres_traits{
  .row_lock = " FOR NO KEY UPDATE",
  .spare_room = " WITH (fillfactor = 45)",
  .has_arrays = true,
  .has_writable_ctes = true,
  .has_privilege_functions = true,
  .has_notifications = true,
  .can_defer_payloads = true,
  .prefers_returning = true,
  .pipelines_reads = true,
  .error_ends_transaction = true,
  .keeps_dead_index_entries = true,
  .has_dollar_placeholders = true,
  .has_dollar_quotes = true,
};

constexpr dialect_traits mysql_traits{
  .row_lock = " FOR UPDATE",
  .skip_locked_prefix
  = "/*M! SET STATEMENT innodb_lock_wait_timeout = 1 FOR */ ",
  .table_options = " ENGINE = InnoDB",
  .integer_cast = "SIGNED",
  .exact_text = "CAST(CONVERT($ USING utf8mb4) AS BINARY)",
  .has_index_hints = true,
  .has_partial_indexes = false,
  .has_on_duplicate_key = true,
  .has_statement_variables = true,
  .can_defer_payloads = true,
  .keeps_dead_index_entries = true,
  .equality_hides_range = true,
  .has_rfc3339_times = false,
  .has_four_digit_years = true,
  .has_hash_comments = true,
  .has_backslash_escapes = true,
};

constexpr dialect_traits sqlite_traits{
  .integer_cast = "INTEGER",
  .real_cast = "REAL",
  .reset_value = "NULL",
  .exact_text = "$ COLLATE BINARY",
  .has_untargeted_upsert = true,
  .has_octet_length = false,
  .can_defer_payloads = true,
  .has_rfc3339_times = false,
};

constexpr dialect_traits default_traits{};

} // namespace

const dialect_traits& traits_of(const dialect& sql) noexcept {
  const auto name = sql.name();
  if (name == "postgres")
    return postgres_traits;
  if (name == "mysql")
    return mysql_traits;
  return name == "sqlite" ? sqlite_traits : default_traits;
}

} // namespace inbox
