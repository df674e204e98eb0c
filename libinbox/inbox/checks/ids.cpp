#include "inbox/checks/ids.hpp"

#include <algorithm>
#include <charconv>

#include "inbox/checks/examine.hpp"
#include "inbox/values/hex.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

/// MySQL would read "8,9" as 8, and change that row.
bool is_id(const std::string& text, column_type type) {
  if (type != column_type::integer && type != column_type::real)
    return true;
  const std::size_t first = text.starts_with('-') ? 1 : 0;
  const auto* digits = type == column_type::real ? ".0123456789" : "0123456789";
  return text.size() > first
         && text.find_first_not_of(digits, first) == std::string::npos;
}

value read_id(const std::string& text, column_type type) {
  std::int64_t number = 0;
  const auto* end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, number);
  if (type == column_type::integer && error == std::errc{} && stop == end)
    return number;
  if (type == column_type::bytes)
    if (const auto octets = from_hex(text))
      return value::copy_of(value_view::bytes(*octets));
  return text;
}

} // namespace

std::string id_text(const value_view& id) {
  if (id.kind() == value_kind::bytes)
    return to_hex(*id.as_octets());
  if (const auto text = id.as_text())
    return std::string{*text};
  return id.to_display();
}

expected<std::vector<value>> read_ids(const std::vector<std::string>& texts,
                                      connection& from,
                                      const subscription& of) {
  std::vector<value> ids;
  if (texts.empty())
    return ids;
  const auto there = read_columns(from, of);
  if (!there)
    return tl::make_unexpected(there.error());
  const auto id = std::ranges::find(*there, of.description.id().name,
                                    &table_column::name);
  const auto type = id == there->end() ? column_type::unknown : id->type;
  for (const auto& text : texts) {
    if (!is_id(text, type))
      return refuse(
        errc::invalid_setting,
        "\"" + to_printable(text, 40)
          + "\" is no id; those of this table are numbers, and each "
            "is given by itself");
    ids.push_back(read_id(text, type));
  }
  return ids;
}

} // namespace inbox
