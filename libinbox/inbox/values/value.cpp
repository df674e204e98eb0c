#include "inbox/values/value.hpp"

#include <functional>

#include "inbox/values/hex.hpp"
#include "inbox/values/text/numbers.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

constexpr std::size_t display_limit = 200;

} // namespace

std::string_view to_string(value_kind kind) noexcept {
  switch (kind) {
    case value_kind::null: return "NULL";
    case value_kind::boolean: return "boolean";
    case value_kind::integer: return "integer";
    case value_kind::real: return "real";
    case value_kind::decimal: return "decimal";
    case value_kind::text: return "text";
    case value_kind::json: return "json";
    case value_kind::bytes: return "bytes";
    case value_kind::time: return "time";
  }
  return "unknown";
}

std::string value_view::to_display() const {
  switch (kind_) {
    case value_kind::null: return "NULL";
    case value_kind::boolean: return number_ != 0 ? "true" : "false";
    case value_kind::integer: return std::to_string(number_);
    case value_kind::real: return real_text(*as_real());
    case value_kind::time: return to_rfc3339(time_point{duration{number_}});
    case value_kind::bytes: {
      auto hex = to_hex(octets_.substr(0, display_limit / 2));
      return octets_.size() > display_limit / 2 ? hex + "..." : hex;
    }
    default: return to_printable(octets_, display_limit);
  }
}

std::string id_text(const value_view& id) {
  if (id.kind() == value_kind::bytes)
    return to_hex(*id.as_octets());
  if (const auto text = id.as_text())
    return std::string{*text};
  return id.to_display();
}

bool operator==(const value_view& a, const value_view& b) noexcept {
  if (a.kind_ != b.kind_)
    return false;
  if (holds_octets(a.kind_))
    return a.octets_ == b.octets_;
  if (a.kind_ == value_kind::real)
    return a.as_real() == b.as_real(); // 0 is -0, and no NaN is another
  return a.number_ == b.number_;
}

value value::bytes(std::string octets) {
  value v{std::move(octets)};
  v.view_.kind_ = value_kind::bytes;
  return v;
}

value value::bytes(std::span<const std::byte> octets) {
  return bytes(
    std::string{reinterpret_cast<const char*>(octets.data()), octets.size()});
}

value value::json(std::string text) {
  value v{std::move(text)};
  v.view_.kind_ = value_kind::json;
  return v;
}

value value::copy_of(const value_view& seen) {
  value v;
  v.view_ = {seen.kind_, seen.number_};
  if (!seen.octets_.empty())
    v.octets_ = seen.octets_;
  return v;
}

value value::kept(const value_view& seen, std::shared_ptr<const void> by) {
  if (!holds_octets(seen.kind_))
    return copy_of(seen);
  value v;
  v.keeper_ = std::move(by);
  v.view_ = seen;
  return v;
}

std::size_t value_hash::operator()(const value_view& v) const noexcept {
  if (const auto octets = v.as_octets())
    return std::hash<std::string_view>{}(*octets);
  if (const auto number = v.as_integer())
    return std::hash<std::int64_t>{}(*number);
  if (const auto time = v.as_time())
    return std::hash<std::int64_t>{}(time->time_since_epoch().count());
  return static_cast<std::size_t>(v.kind());
}

} // namespace inbox
