#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "inbox/values/time.hpp"

namespace inbox {

/// What kind of SQL value a column held or a parameter takes.
enum class value_kind : std::uint8_t {
  null,
  boolean,
  integer, ///< Any integer that fits 64 signed bits.
  real,    ///< A binary floating-point number.
  decimal, ///< A number kept exactly, as its decimal text.
  text,    ///< UTF-8 text; also uuid, enumerations and the like, as text.
  json,    ///< A JSON column, as its text.
  bytes,
  time, ///< An instant; UTC, microseconds.
};

/// The kind as messages name it.
std::string_view to_string(value_kind kind) noexcept;

/// Whether a value of that kind is octets: text, JSON, a decimal or bytes.
constexpr bool holds_octets(value_kind kind) noexcept {
  return kind == value_kind::decimal || kind == value_kind::text
         || kind == value_kind::json || kind == value_kind::bytes;
}

class row_set;

/// One SQL value, looked at in place. Text and bytes are views into a row's
/// buffer or into a `value`, and live as long as that does. Cheap to copy.
class value_view {
public:
  constexpr value_view() noexcept = default;
  /// @{
  /// A value of that kind; octets are looked at where they are.
  static constexpr value_view of(bool b) noexcept {
    return {value_kind::boolean, b ? 1 : 0};
  }
  static constexpr value_view of(std::int64_t n) noexcept {
    return {value_kind::integer, n};
  }
  static constexpr value_view of(double d) noexcept {
    return {value_kind::real, std::bit_cast<std::int64_t>(d)};
  }
  static constexpr value_view of(time_point t) noexcept {
    return {value_kind::time, t.time_since_epoch().count()};
  }
  static constexpr value_view text(std::string_view s) noexcept {
    return {value_kind::text, s};
  }
  static constexpr value_view json(std::string_view s) noexcept {
    return {value_kind::json, s};
  }
  static constexpr value_view decimal(std::string_view s) noexcept {
    return {value_kind::decimal, s};
  }
  static constexpr value_view bytes(std::string_view s) noexcept {
    return {value_kind::bytes, s};
  }
  /// @}

  /// What kind it is.
  constexpr value_kind kind() const noexcept { return kind_; }
  /// Whether the column held NULL.
  constexpr bool is_null() const noexcept { return kind_ == value_kind::null; }

  /// @{
  /// Nothing when the value is of another kind.
  constexpr std::optional<bool> as_boolean() const noexcept {
    return only_if<bool>(kind_ == value_kind::boolean, number_ != 0);
  }
  constexpr std::optional<std::int64_t> as_integer() const noexcept {
    return only_if(kind_ == value_kind::integer, number_);
  }
  constexpr std::optional<double> as_real() const noexcept {
    return only_if(kind_ == value_kind::real, std::bit_cast<double>(number_));
  }
  constexpr std::optional<time_point> as_time() const noexcept {
    return only_if(kind_ == value_kind::time, time_point{duration{number_}});
  }
  /// @}
  /// Text, JSON text or a decimal's digits.
  constexpr std::optional<std::string_view> as_text() const noexcept {
    return only_if(holds_octets(kind_) && kind_ != value_kind::bytes, octets_);
  }
  /// The octets of bytes, text, JSON or a decimal.
  constexpr std::optional<std::string_view> as_octets() const noexcept {
    return only_if(holds_octets(kind_), octets_);
  }

  /// For messages and logs: decimal, text as it is, bytes as hex, RFC 3339,
  /// "NULL". Always valid UTF-8; cut off after 200 octets.
  std::string to_display() const;

  friend bool operator==(const value_view& a, const value_view& b) noexcept;

private:
  friend class value;
  friend class row_set;
  constexpr value_view(value_kind kind, std::int64_t number) noexcept
    : kind_{kind}, number_{number} {}
  constexpr value_view(value_kind kind, std::string_view octets) noexcept
    : kind_{kind}, octets_{octets} {}

  template <class T>
  static constexpr std::optional<T> only_if(bool is_it, T value) noexcept {
    return is_it ? std::optional{value} : std::nullopt;
  }

  value_kind kind_ = value_kind::null;
  std::int64_t number_ = 0; ///< integer, boolean, microseconds, a real's bits
  std::string_view octets_;
};

/// One SQL value that owns its octets.
class value {
public:
  value() noexcept = default;
  /// @{
  /// A value of that kind, which keeps a copy of its octets.
  value(std::int64_t n) noexcept : view_{value_view::of(n)} {}
  value(int n) noexcept : value{static_cast<std::int64_t>(n)} {}
  value(bool b) noexcept : view_{value_view::of(b)} {}
  value(double d) noexcept : view_{value_view::of(d)} {}
  value(time_point t) noexcept : view_{value_view::of(t)} {}
  value(std::string text)
    : octets_{std::move(text)}, view_{value_view::text({})} {}
  value(std::string_view text) : value{std::string{text}} {}
  value(const char* text) : value{std::string{text}} {}
  static value bytes(std::string octets);
  static value bytes(std::span<const std::byte> octets);
  static value json(std::string text);
  static value copy_of(const value_view& seen);
  /// @}
  /// Copies no octets: they stay where they are, kept alive by `by`.
  static value kept(const value_view& seen, std::shared_ptr<const void> by);

  /// What kind it is.
  value_kind kind() const noexcept { return view_.kind(); }
  /// Whether it stands for NULL.
  bool is_null() const noexcept { return view_.is_null(); }

  /// Valid while this value lives and is not assigned to.
  value_view view() const noexcept {
    return holds_octets(kind()) && !keeper_ ? value_view{kind(), octets_}
                                            : view_;
  }
  /// The same as `view`.
  operator value_view() const noexcept { return view(); }

  friend bool operator==(const value& a, const value& b) noexcept {
    return a.view() == b.view();
  }

private:
  std::string octets_;
  std::shared_ptr<const void> keeper_; ///< of the view's octets, if not ours
  value_view view_; ///< kind and number; its octets only with a keeper
};

/// An id as programs and people read it: a number in decimal, text as it is,
/// bytes as hex; whole, however long.
std::string id_text(const value_view& id);

/// Hash for maps keyed by a row's id.
struct value_hash {
  /// Equal values of one kind have the same hash.
  std::size_t operator()(const value_view& v) const noexcept;
  /// The same for a value that owns its octets.
  std::size_t operator()(const value& v) const noexcept {
    return (*this)(v.view());
  }
  using is_transparent = void; ///< maps find a value by its view
};

} // namespace inbox
