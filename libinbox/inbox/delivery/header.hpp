#pragma once

#include <string_view>

#include "inbox/delivery/argument.hpp"
#include "inbox/delivery/handler.hpp"
#include "inbox/describe/row.hpp"

namespace inbox {

namespace detail {

/// A header as a value of that type; NULL when there is none.
expected<value> find_header(const context& about, std::string_view name,
                            column_type as);

} // namespace detail

/// A header of the delivery as a number, a boolean, a time, a text or whatever
/// else `inbox::column` keeps. A `std::optional` may be missing.
///
///   const auto order = inbox::header<std::int64_t>(about, "order_id");
///
/// @returns `errc::undecodable`, naming the header, when it is missing or does
///          not read as a `T`.
template <class T>
expected<T> header(const context& about, std::string_view name) {
  using kept = detail::plain<T>;
  auto held = detail::find_header(about, name,
                                  column<typename kept::type>::type);
  if (!held)
    return std::unexpected(std::move(held).error());
  T into{};
  if (!held->is_null())
    if (auto read = detail::read_member(held->view(), into); !read)
      return refuse(errc::undecodable, "the header \"" + std::string{name}
                                         + "\": " + read.error().message());
  if (held->is_null() && !kept::nullable)
    return refuse(errc::undecodable,
                  "the delivery has no header \"" + std::string{name} + "\"");
  return into;
}

namespace detail {

template <class T, class Part>
inline constexpr bool is_header_of = unstored_values<Part> != 0;
template <class T, auto Member, text Name>
inline constexpr bool
  is_header_of<T, column_part<column_role::data, by_field<Member, Name>,
                              header_t>> = by_field<Member, Name>::is_kept&&
    std::is_base_of_v<typename by_field<Member, Name>::owner, T>;

template <class Source, class T>
expected<void> read_header(const context& about, T& into) {
  return header<typename Source::value_type>(about, Source::name)
    .transform([&into](typename Source::value_type read) {
      into.*Source::member = std::move(read);
    });
}

template <class T, class... Parts>
expected<T> read_headers(const context& about, list<Parts...>) {
  T into{};
  expected<void> read;
  (void)((read = read_header<typename Parts::source>(about, into),
          read.has_value())
         && ...);
  return read.transform([&into] { return std::move(into); });
}

} // namespace detail

/// Maps the members of a struct to headers. A handler can then take the struct
/// after its input. Return the result from a function beside the struct:
///
///   consteval auto inbox_headers(std::type_identity<origin>) {
///     using namespace inbox::role;
///     return inbox::describe_headers<origin>(
///       header<&origin::tenant>(), header<&origin::order, "x-order">());
///   }
///
/// @tparam Parts `role::header` or `role::unstored` for each member.
template <class T, class... Parts>
consteval auto describe_headers(Parts...) {
  constexpr bool are_headers = (detail::is_header_of<T, Parts> && ...);
  static_assert(
    are_headers,
    "inbox::describe_headers: each argument is header<&T::member>() "
    "for a type that inbox::column keeps, or unstored<&T::member>()");
  static_assert(!are_headers || detail::tells_all<T, Parts...>(),
                "inbox::describe_headers: a member is left out; name it as "
                "header<&T::member>() or unstored<&T::member>()");
  return detail::columns_of<Parts...>{};
}

/// A struct with an `inbox_headers` function beside it.
template <class T>
concept described_headers = requires {
  inbox_headers(std::type_identity<T>{});
};

/// Reads each member as `header` does; for example from an item of a batch.
/// @returns `errc::undecodable`, naming the first header that does not fit.
template <described_headers T>
expected<T> read_headers(const context& about) {
  return detail::read_headers<T>(about, inbox_headers(std::type_identity<T>{}));
}

// The lookup of `inbox_headers` instantiates its argument, which would add a
// second compiler error where a database's header is not included.
template <class T>
requires(detail::database_of<T, client>.empty()
         && detail::database_of<T, transaction>.empty()
         && described_headers<T>) struct argument_of<T> {
  /// An error is settled like a payload that does not decode.
  static expected<T> from(const context& about) {
    return read_headers<T>(about);
  }
};

} // namespace inbox
