#include "inbox/admin/jobs/search_cursor.hpp"

#include "inbox/values/hex.hpp"
#include "inbox/values/text/lists.hpp"
#include "inbox/values/text/numbers.hpp"

namespace inbox::detail {

namespace {

/// A letter for the kind, then a number or hexadecimal digits.
std::string cursor_part(const value_view& key) {
  if (const auto number = key.as_integer())
    return "i" + std::to_string(*number);
  if (const auto time = key.as_time())
    return "t" + std::to_string(time->time_since_epoch().count());
  if (const auto real = key.as_real())
    return "r" + std::to_string(std::bit_cast<std::int64_t>(*real));
  if (const auto flag = key.as_boolean())
    return *flag ? "f1" : "f0";
  return (key.kind() == value_kind::bytes ? "b" : "s")
         + to_hex(key.as_octets().value_or(""));
}

std::optional<value> cursor_key(char kind, std::string_view text) {
  if (kind == 's' || kind == 'b') {
    const auto bytes = text.empty() ? std::string{} : from_hex(text);
    if (!bytes)
      return std::nullopt;
    return kind == 's' ? value{*bytes} : value::bytes(*bytes);
  }
  const auto number = parse_number<std::int64_t>(text);
  switch (number ? kind : '?') {
    case 'i': return value{*number};
    case 't': return value{time_point{duration{*number}}};
    case 'r': return value{std::bit_cast<double>(*number)};
    case 'f': return value{*number != 0};
    default: return std::nullopt;
  }
}

} // namespace

std::string search_cursor::to_text() const {
  auto text = std::to_string(pass);
  for (const auto& key : keys)
    text.append(".").append(cursor_part(key));
  return text;
}

expected<search_cursor> search_cursor::parse(std::string_view text) {
  if (text.empty())
    return search_cursor{};
  const auto parts = split_at(text, '.');
  const auto pass = parse_number<std::int64_t>(parts.front());
  if (!pass || *pass < 0)
    return invalid();
  search_cursor cursor{.pass = static_cast<std::size_t>(*pass), .keys = {}};
  for (const auto part : std::span{parts}.subspan(1)) {
    auto key = part.empty() ? std::nullopt
                            : cursor_key(part.front(), part.substr(1));
    if (!key)
      return invalid();
    cursor.keys.push_back(std::move(*key));
  }
  return cursor;
}

std::unexpected<failure> search_cursor::invalid() {
  return refuse(errc::invalid_setting, "the cursor does not belong to this "
                                       "search; start again at the first page");
}

} // namespace inbox::detail
