#include "inbox/mysql/bind.hpp"

#include <algorithm>
#include <charconv>

#include "inbox/mysql/cells.hpp"
#include "inbox/sql/lists.hpp"
#include "inbox/statements/writer.hpp"
#include "inbox/values/hex.hpp"
#include "inbox/values/text/numbers.hpp"

namespace inbox::mysql {

namespace {

std::string hex(std::string_view octets) {
  return "X'" + to_hex(octets) + "'";
}

} // namespace

std::size_t list_size(std::size_t ids) noexcept {
  for (const std::size_t n : {1, 2, 5, 10, 20, 50, 100, 200, 500, 1000})
    if (ids <= n)
      return n;
  return ids;
}

std::vector<value_view> bind(const statement& s, const bindings& with) {
  std::vector<value_view> values;
  for (const auto& p : s.params) {
    if (p.what != placeholder::meaning::ids) {
      values.push_back(inbox::value_of(p, with).value_or(value_view{}));
      continue;
    }
    values.insert(values.end(), with.ids.begin(), with.ids.end());
    if (!with.ids.empty())
      values.resize(
        values.size() + list_size(with.ids.size()) - with.ids.size(),
        with.ids.back());
  }
  return values;
}

std::string literal_of(const value_view& v) {
  switch (v.kind()) {
    case value_kind::null: return "NULL";
    case value_kind::boolean: return *v.as_boolean() ? "1" : "0";
    case value_kind::integer: return std::to_string(*v.as_integer());
    case value_kind::real: // without an exponent, it would be a DECIMAL
      return real_text(*v.as_real(), std::chars_format::scientific);
    case value_kind::time: return "'" + instant_text(*v.as_time()) + "'";
    case value_kind::bytes: return hex(*v.as_octets());
    case value_kind::decimal:
    case value_kind::text:
    case value_kind::json: return "_utf8mb4 " + hex(*v.as_octets());
  }
  return "NULL";
}

std::string fill_in(std::string_view text,
                    std::span<const std::string> literals) {
  std::string out;
  std::size_t from = 0;
  for (const auto& literal : literals) {
    const auto at = sql::find_placeholder(text, from);
    out.append(text, from, at - from).append(literal);
    from = at + 1;
  }
  return out.append(text, std::min(from, text.size()));
}

} // namespace inbox::mysql
