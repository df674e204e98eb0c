#include "inbox/statements/text_parameter.hpp"

#include <algorithm>

#include "inbox/statements/writer.hpp"
#include "inbox/table/database_tag.hpp"
#include "inbox/values/hex.hpp"
#include "inbox/values/text/numbers.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

/// Whether the text means the same in every character set and column type. A
/// backslash starts an escape in `bytea`, and is the yen sign in Shift JIS.
bool needs_no_encoding(std::string_view text) {
  return std::ranges::all_of(
    text, [](char byte) { return byte >= ' ' && byte <= '~' && byte != '\\'; });
}

bool is_bindable_text(std::string_view bytes) {
  return bytes.find('\0') == std::string_view::npos && is_utf8(bytes);
}

std::unexpected<failure> binary_in_text_column(const table_column& column) {
  return refuse(errc::wrong_type,
                "the value for the text column \"" + column.name
                  + "\" is not UTF-8, or has a zero byte; encode it, or use a "
                    "table with a binary column");
}

text_parameter hex_parameter(std::string prefix, std::string_view bytes,
                             std::string suffix) {
  return {.prefix = std::move(prefix),
          .text = to_hex(bytes),
          .suffix = std::move(suffix)};
}

/// Postgres does not convert a `text` expression to `bytea`, JSON or an enum,
/// and a description does not know the column's real type. So the server looks
/// the type up. COALESCE turns a domain into its base type.
text_parameter in_column_type(const dialect& sql, const table& target,
                              const table_column& column,
                              std::string_view bytes) {
  const auto row = "CAST(NULL AS " + sql.quote_table(target.name()) + ")";
  const auto field = "." + sql.quote(column.name);
  return hex_parameter(
    "(SELECT (json_populate_record(" + row + ", json_build_object("
      + sql::quoted_text(column.name)
      + ", CASE WHEN kind = 'bytea' THEN to_json(bytes) WHEN kind IN ('json', "
        "'jsonb') THEN CAST(convert_from(bytes, 'UTF8') AS json) ELSE "
        "to_json(convert_from(bytes, 'UTF8')) END)))"
      + field + " FROM (SELECT decode(",
    bytes,
    ", 'hex') AS bytes, CAST(pg_typeof(COALESCE((" + row + ")" + field
      + ", NULL)) AS text) AS kind) AS inbox_value)");
}

expected<text_parameter> postgres_parameter(const dialect& sql,
                                            const table& target,
                                            const table_column& column,
                                            std::string_view bytes) {
  if (needs_no_encoding(bytes))
    return text_parameter{.text = std::string{bytes}};
  if (target.layout() == table_layout::described)
    return in_column_type(sql, target, column, bytes);
  if (!is_bindable_text(bytes))
    return binary_in_text_column(column);
  auto parameter = to_postgres_text(bytes);
  if (column.role == column_role::headers) {
    parameter.prefix.insert(0, "CAST(");
    parameter.suffix += " AS jsonb)";
  }
  return parameter;
}

expected<text_parameter> mysql_parameter(const table& target,
                                         const table_column& column,
                                         std::string_view bytes) {
  if (bytes.empty()) // MariaDB has a mode in which '' is NULL.
    return text_parameter{.prefix = "SPACE(0)"};
  if (needs_no_encoding(
        bytes)) // A JSON column refuses the character set "binary".
    return text_parameter{.prefix = "CONVERT(",
                          .text = std::string{bytes},
                          .suffix = " USING utf8mb4)"};
  if (is_utf8(bytes))
    return hex_parameter("CONVERT(UNHEX(", bytes, ") USING utf8mb4)");
  if (target.layout() != table_layout::described)
    return binary_in_text_column(column);
  return hex_parameter("UNHEX(", bytes, ")");
}

/// Binary data is a literal, because SQLite has `unhex` only since 3.41.
expected<text_parameter> sqlite_parameter(const table_column& column,
                                          const value_view& cell) {
  const auto bytes = *cell.as_octets();
  const bool is_blob = cell.kind() == value_kind::bytes;
  if (!is_blob && is_bindable_text(bytes))
    return text_parameter{.text = std::string{bytes}};
  if (!is_blob && column.role != column_role::payload)
    return binary_in_text_column(column);
  return text_parameter{.prefix = "X'" + to_hex(bytes) + "'"};
}

/// In UTC. Postgres ignores the "Z" for a column without a time zone.
std::string time_parameter(const dialect_traits& traits, time_point time) {
  if (traits.has_four_digit_years)
    time = std::clamp(time, *parse_time("1000-01-01"),
                      *parse_time("9999-12-31 23:59:59.999999"));
  if (!traits.has_rfc3339_times)
    return to_sql_text(time);
  if (time == time_point::max())
    return "infinity";
  return time == time_point::min() ? "-infinity" : to_rfc3339(time);
}

std::string number_digits(const value_view& cell) {
  if (const auto real = cell.as_real())
    return real_text(*real);
  return std::to_string(
    cell.as_integer().value_or(cell.as_boolean() == true ? 1 : 0));
}

/// SQLite's untyped columns and MySQL's BIT columns would store the digits.
text_parameter number_parameter(const dialect_traits& traits,
                                const value_view& cell) {
  const std::string type{cell.as_real() ? traits.real_cast
                                        : traits.integer_cast};
  if (type.empty())
    return {.text = number_digits(cell)};
  return {.prefix = "CAST(",
          .text = number_digits(cell),
          .suffix = " AS " + type + ")"};
}

} // namespace

text_parameter to_postgres_text(std::string_view text) {
  if (needs_no_encoding(text))
    return {.text = std::string{text}};
  return hex_parameter("convert_from(decode(", text, ", 'hex'), 'UTF8')");
}

expected<text_parameter> to_text_parameter(const dialect& sql,
                                           const table& target,
                                           const table_column& column,
                                           const value_view& cell) {
  if (cell.is_null()) // Each client binds NULL in another way.
    return text_parameter{.prefix = "NULL"};
  if (const auto time = cell.as_time())
    return text_parameter{.text = time_parameter(traits_of(sql), *time)};
  const auto bytes = cell.as_octets();
  if (!bytes)
    return number_parameter(traits_of(sql), cell);
  if (sql.name() == postgres_db::name)
    return postgres_parameter(sql, target, column, *bytes);
  if (sql.name() == mysql_db::name)
    return mysql_parameter(target, column, *bytes);
  return sqlite_parameter(column, cell);
}

} // namespace inbox
