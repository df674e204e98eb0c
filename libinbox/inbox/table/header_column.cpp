#include "inbox/table/header_column.hpp"

#include <algorithm>

#include "inbox/values/text/letter_case.hpp"
#include "inbox/values/text/numbers.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

/// Octets of a header that a message shows.
constexpr std::size_t shown_of_header = 60;

template <class T>
std::optional<value> if_read(const std::optional<T>& read) {
  return read ? std::optional{value{*read}} : std::nullopt;
}

std::optional<value> read_boolean(std::string_view text) {
  if (text != "true" && text != "false")
    return std::nullopt;
  return value{text == "true"};
}

std::optional<value> read_as(std::string_view text, column_type as) {
  switch (as) {
    case column_type::integer: return if_read(parse_number<std::int64_t>(text));
    case column_type::real: return if_read(parse_number<double>(text));
    case column_type::boolean: return read_boolean(text);
    case column_type::time: return if_read(parse_time(text));
    case column_type::bytes: return value::bytes(std::string{text});
    case column_type::json: return value::json(std::string{text});
    default: return value{text};
  }
}

} // namespace

std::optional<std::string> header_text(const table_column& c,
                                       const value_view& held) {
  if (held.is_null())
    return std::nullopt;
  // SQLite keeps these as numbers and texts.
  if (const auto n = held.as_integer(); n && c.type == column_type::boolean)
    return *n != 0 ? "true" : "false";
  if (const auto text = held.as_text(); text && c.type == column_type::time)
    if (const auto t = parse_time(*text))
      return to_rfc3339(*t);
  if (const auto octets = held.as_octets())
    return std::string{*octets};
  return held.to_display();
}

expected<value> header_value(std::string_view text, column_type as) {
  if (auto read = read_as(text, as))
    return std::move(*read);
  return refuse(errc::wrong_type, "\"" + to_printable(text, shown_of_header)
                                    + "\" cannot be read as "
                                    + std::string{to_string(as)});
}

const table_column* find_header_column(const table& in,
                                       std::string_view header) {
  const auto all = in.columns();
  const auto at = std::ranges::find_if(all, [header](const table_column& c) {
    return c.is_header && equal_ignoring_case(c.name, header);
  });
  return at == all.end() ? nullptr : &*at;
}

} // namespace inbox
