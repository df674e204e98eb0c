#include "inbox/mysql/cells.hpp"

#include <algorithm>

#include <cppconn/datatype.h>

#include "inbox/values/time.hpp"

namespace inbox::mysql {

namespace {

::sql::SQLString text_of(std::string_view octets) {
  return octets.empty() ? ::sql::SQLString{""}
                        : ::sql::SQLString{octets.data(), octets.size()};
}

/// The first and the last instant that a DATETIME(6) holds.
constexpr time_point last_instant
  = std::chrono::sys_days{std::chrono::year{9999} / 12 / 31}
    + std::chrono::days{1} - duration{1};
constexpr time_point first_instant = std::chrono::sys_days{
  std::chrono::year{1000} / 1 / 1};

/// How a column's values are read.
struct column {
  unsigned at; ///< from 1
  int type;
  bool is_signed;
};

std::vector<column> columns_of(::sql::ResultSetMetaData& meta) {
  std::vector<column> all;
  for (unsigned n = 1; n <= meta.getColumnCount(); ++n)
    all.push_back({n, meta.getColumnType(n), meta.isSigned(n)});
  return all;
}

std::vector<std::string> names_of(::sql::ResultSetMetaData& meta) {
  std::vector<std::string> names;
  for (unsigned n = 1; n <= meta.getColumnCount(); ++n)
    names.push_back(meta.getColumnLabel(n).asStdString());
  return names;
}

void add_integer(row_set::builder& to, ::sql::ResultSet& from,
                 const column& c) {
  constexpr std::uint64_t most = std::numeric_limits<std::int64_t>::max();
  if (c.is_signed)
    return to.add(value_view::of(std::int64_t{from.getInt64(c.at)}));
  const std::uint64_t n = from.getUInt64(c.at);
  if (n <= most)
    return to.add(value_view::of(static_cast<std::int64_t>(n)));
  to.add(value_view::decimal(std::to_string(n)));
}

/// Depending on sql_mode, the server stores dates such as 2020-00-00 and
/// 2020-02-31. They are read as the nearest day of that year or month.
std::optional<time_point> nearest_instant(std::string text) {
  if (text.size() < 10)
    return std::nullopt;
  for (const std::size_t month_or_day : {5, 8})
    if (text.compare(month_or_day, 2, "00") == 0)
      text[month_or_day + 1] = '1';
  auto instant = parse_time(text);
  for (const auto* last_day : {"30", "29", "28"})
    if (!instant)
      instant = parse_time(text.replace(8, 2, last_day));
  return instant;
}

/// Reads an instant; a text that is none stays text. Tables in which NULL is
/// not allowed use the zero date for "not set", and so it is read as NULL
/// (F09).
void add_instant(row_set::builder& to, std::string_view text) {
  if (text.starts_with("0000-00-00"))
    return to.add({});
  auto t = parse_time(text);
  if (!t)
    t = nearest_instant(std::string{text});
  to.add(t ? value_view::of(*t) : value_view::text(text));
}

/// The connector has no name for the JSON columns of a text result.
column_type type_of(int type) noexcept {
  switch (type) {
    case ::sql::DataType::BIT:
    case ::sql::DataType::TINYINT:
    case ::sql::DataType::SMALLINT:
    case ::sql::DataType::MEDIUMINT:
    case ::sql::DataType::INTEGER:
    case ::sql::DataType::BIGINT:
    case ::sql::DataType::YEAR: return column_type::integer;
    case ::sql::DataType::REAL:
    case ::sql::DataType::DOUBLE:
    case ::sql::DataType::DECIMAL:
    case ::sql::DataType::NUMERIC: return column_type::real;
    case ::sql::DataType::TIMESTAMP: return column_type::time;
    case ::sql::DataType::BINARY:
    case ::sql::DataType::VARBINARY:
    case ::sql::DataType::LONGVARBINARY: return column_type::bytes;
    case ::sql::DataType::UNKNOWN:
    case ::sql::DataType::JSON: return column_type::json;
    case ::sql::DataType::CHAR:
    case ::sql::DataType::VARCHAR:
    case ::sql::DataType::LONGVARCHAR:
    case ::sql::DataType::ENUM:
    case ::sql::DataType::SET: return column_type::text;
    default: return column_type::unknown;
  }
}

void add_octets(row_set::builder& to, ::sql::ResultSet& from, const column& c) {
  const auto read = from.getString(c.at);
  const std::string_view octets{read.c_str(), read.length()};
  switch (type_of(c.type)) {
    case column_type::time: return add_instant(to, octets);
    case column_type::real: return to.add(value_view::decimal(octets));
    case column_type::bytes: return to.add(value_view::bytes(octets));
    case column_type::json: return to.add(value_view::json(octets));
    default:
      return to.add(c.type == ::sql::DataType::GEOMETRY
                      ? value_view::bytes(octets)
                      : value_view::text(octets));
  }
}

void add_cell(row_set::builder& to, ::sql::ResultSet& from, const column& c) {
  if (from.isNull(c.at))
    return to.add({});
  if (type_of(c.type) == column_type::integer)
    return add_integer(to, from, c);
  if (c.type == ::sql::DataType::REAL || c.type == ::sql::DataType::DOUBLE)
    return to.add(value_view::of(static_cast<double>(from.getDouble(c.at))));
  add_octets(to, from, c);
}

void add_count(row_set::builder& to, ::sql::ResultSet& from, const column& c,
               const count_column& counts) {
  if (from.isNull(c.at))
    return to.add(value_view::of(std::int64_t{1}));
  const std::int64_t n = from.getInt64(c.at);
  if (counts.most && n >= *counts.most)
    return to.add(value_view::of(*counts.most - 1));
  add_cell(to, from, c);
}

/// The largest integer that the column holds, as far as ours go.
std::int64_t most_of(const column& c) noexcept {
  const auto bits = [&](int width) {
    return (std::int64_t{1} << (c.is_signed ? width - 1 : width)) - 1;
  };
  switch (c.type) {
    case ::sql::DataType::TINYINT: return bits(8);
    case ::sql::DataType::SMALLINT: return bits(16);
    case ::sql::DataType::MEDIUMINT: return bits(24);
    case ::sql::DataType::INTEGER: return bits(32);
    default: return std::numeric_limits<std::int64_t>::max();
  }
}

} // namespace

std::string instant_text(time_point t) {
  return to_sql_text(std::clamp(t, first_instant, last_instant));
}

void bind_value(::sql::PreparedStatement& to, unsigned n, const value_view& v) {
  switch (v.kind()) {
    case value_kind::null: return to.setNull(n, ::sql::DataType::SQLNULL);
    case value_kind::boolean: return to.setInt(n, *v.as_boolean() ? 1 : 0);
    case value_kind::integer: return to.setInt64(n, *v.as_integer());
    case value_kind::real: return to.setDouble(n, *v.as_real());
    case value_kind::time: return to.setString(n, instant_text(*v.as_time()));
    case value_kind::decimal:
    case value_kind::text:
    case value_kind::json:
    case value_kind::bytes: return to.setString(n, text_of(*v.as_octets()));
  }
}

shared_rows read_rows(::sql::ResultSet& from,
                      const std::optional<count_column>& counts) {
  auto& meta = *from.getMetaData();
  const auto columns = columns_of(meta);
  row_set::builder rows{names_of(meta)};
  while (from.next())
    for (const auto& c : columns)
      if (counts && counts->at + 1 == c.at)
        add_count(rows, from, c, *counts);
      else
        add_cell(rows, from, c);
  return std::move(rows).finish();
}

std::vector<column_facts> facts_of(::sql::ResultSetMetaData& meta) {
  std::vector<column_facts> all;
  for (const auto& c : columns_of(meta))
    all.push_back({meta.getColumnLabel(c.at).asStdString(), type_of(c.type),
                   meta.getColumnTypeName(c.at).asStdString(), most_of(c)});
  return all;
}

} // namespace inbox::mysql
