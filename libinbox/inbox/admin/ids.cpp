#include "inbox/admin/ids.hpp"

#include "inbox/admin/schema/stored_columns.hpp"
#include "inbox/values/hex.hpp"
#include "inbox/values/text/numbers.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

bool is_digits(std::string_view text) {
  return !text.empty() && text.find_first_not_of("0123456789") == text.npos;
}

/// MySQL would read "8,9" as 8, and change that row.
bool is_id(std::string_view text, const stored_column& of) {
  const bool has_fractions = of.type == column_type::real
                             || of.holds == std::vector{value_kind::decimal};
  if (of.type != column_type::integer && !has_fractions)
    return true;
  text.remove_prefix(text.starts_with('-') ? 1 : 0);
  const auto dot = has_fractions ? text.find('.') : text.npos;
  return is_digits(text.substr(0, dot))
         && (dot == text.npos || is_digits(text.substr(dot + 1)));
}

value read_id(const std::string& text, column_type type) {
  if (const auto number = parse_number<std::int64_t>(text);
      number && type == column_type::integer)
    return *number;
  if (type == column_type::bytes)
    if (const auto octets = from_hex(text))
      return value::copy_of(value_view::bytes(*octets));
  return text;
}

} // namespace

expected<std::vector<value>> typed_ids(std::span<const value> given,
                                       const expected<table_facts>& there,
                                       const subscription& of) {
  std::vector<value> ids;
  if (!there)
    return std::unexpected(there.error());
  const auto* found = find_named(std::span{there->columns},
                                 of.description.id().name);
  const auto id = found ? *found : stored_column{};
  for (const auto& one : given) {
    const auto text = id_text(one);
    if (one.kind() == value_kind::text && !is_id(text, id))
      return refuse(errc::invalid_setting,
                    "\"" + to_printable(text, 40)
                      + "\" is not an id; this table's ids are numbers, and "
                        "each must be given separately");
    // MySQL would compare a text column with a number as numbers.
    const bool is_text = one.kind() == value_kind::text
                         || id.type == column_type::text;
    ids.push_back(is_text ? read_id(text, id.type) : one);
  }
  return ids;
}

expected<std::vector<value>> read_ids(std::span<const value> given,
                                      connection& from,
                                      const subscription& of) {
  if (given.empty())
    return std::vector<value>{};
  auto ids = typed_ids(given, detail::read_stored_columns(from, of), of);
  // An integer column of SQLite may hold text, which only its rows show.
  if (!ids && ids.error().code() == errc::invalid_setting)
    return typed_ids(given, from.examine(of, of.description.name()), of);
  return ids;
}

} // namespace inbox
