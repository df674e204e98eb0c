#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "inbox/describe/describe.hpp"
#include "inbox/values/row.hpp"

namespace inbox {

namespace detail {

/// What a row holds for a column: at the description's position, or wherever
/// the column's name stands; nothing when the row lacks it.
std::optional<value_view> value_in(const row& from, std::size_t position,
                                   std::string_view name);

std::unexpected<failure> refuse_missing(std::string_view column);
std::unexpected<failure> refuse_null(std::string_view column);
/// The same failure, its message led by the column.
std::unexpected<failure> in_column(failure why, std::string_view column);

/// Where a column of that name stands in the description.
consteval std::size_t position_of(facts all, std::string_view name) {
  std::size_t at = 0;
  while (all[at].name != name)
    ++at;
  return at;
}

/// Where it stands among those that an insert writes.
consteval std::size_t insert_position_of(facts all, std::string_view name) {
  std::size_t at = 0;
  for (const auto* f = all.data(); f->name != name; ++f)
    at += f->generated ? 0 : 1;
  return at;
}

/// Puts a member's value at its place. @returns whether it could be written;
/// if not, `told` says why.
bool keep_written(expected<value> written, std::string_view column, value& into,
                  expected<void>& told);

template <class Member>
expected<void> read_member(const value_view& seen, Member& into) {
  using kept = plain<Member>;
  if constexpr (kept::nullable)
    return inbox::column<typename kept::type>::read(
      seen, into ? *into : into.emplace());
  else
    return inbox::column<Member>::read(seen, into);
}

/// A column's member, in a struct or in the described one that it holds.
template <class Column, class T>
constexpr auto& member_in(T& row) {
  using source = typename Column::source;
  using whole = std::remove_const_t<T>;
  if constexpr (std::is_base_of_v<typename source::owner, whole>)
    return source::in(row);
  else
    return source::in(row.*(description_of<whole>::held::member));
}

template <class T, class Column>
expected<void> read_column(const row& from, T& into) {
  if constexpr (Column::source::has_field) {
    constexpr auto& told = Column::told;
    constexpr auto position = position_of(description_of<T>::facts, told.name);
    auto& member = member_in<Column>(into);
    const auto seen = value_in(from, position, told.name);
    if (!seen) // a claim leaves out what only a fetch reads
      return told.role == column_role::fetched ? expected<void>{}
                                               : refuse_missing(told.name);
    if (!seen->is_null()) {
      if (auto read = read_member(*seen, member); !read)
        return in_column(std::move(read).error(), told.name);
    } else if constexpr (told.nullable) {
      member.reset();
    } else {
      return refuse_null(told.name);
    }
  }
  return {};
}

template <class T, class... Columns>
expected<void> read_columns(const row& from, T& into, list<Columns...>) {
  expected<void> read;
  ((read = read_column<T, Columns>(from, into), read.has_value()) && ...);
  return read;
}

template <class Member>
expected<value> write_member(const Member& from) {
  using kept = plain<Member>;
  if constexpr (!kept::nullable)
    return column<Member>::write(from);
  else if (from)
    return column<typename kept::type>::write(*from);
  else
    return value{};
}

/// Writes one column's value to its place among the insert's.
template <class T, class Column>
bool write_column(const T& from, value* into, expected<void>& told) {
  static_assert(Column::told.generated || Column::source::has_field,
                "inbox::insert_values: a column without a member has no "
                "value; give it a member or mark it generated");
  if constexpr (!Column::told.generated && Column::source::has_field) {
    constexpr auto name = Column::told.name;
    return keep_written(
      write_member(member_in<Column>(from)), name,
      into[insert_position_of(description_of<T>::facts, name)], told);
  }
  return true;
}

template <class T, class... Columns>
expected<void> write_columns(const T& from, std::vector<value>& to,
                             list<Columns...>) {
  const auto first = to.size();
  to.resize(first + (0 + ... + (Columns::told.generated ? 0 : 1)));
  expected<void> told;
  (write_column<T, Columns>(from, to.data() + first, told) && ...);
  return told;
}

/// Puts a struct's values for its insert behind those that are there.
template <class T>
expected<void> put_row(const void* from, std::vector<value>& to) {
  return write_columns(*static_cast<const T*>(from), to,
                       typename description_of<T>::columns{});
}

} // namespace detail

/// Reads a row into a struct that exists, using its members' capacity again.
/// Members that are no columns stay as they are.
/// @returns `errc::wrong_type`, `errc::null_in_role` or `errc::schema`, naming
///          the column; the struct is then read in part.
template <described T>
expected<void> read_row_into(const row& from, T& into) {
  using columns = typename description_of<T>::columns;
  return detail::read_columns(from, into, columns{});
}

/// Reads a row, such as a claimed one, into a fresh struct.
template <described T>
expected<T> read_row(const row& from) {
  static_assert(std::is_default_constructible_v<T>,
                "inbox::read_row: the described struct has no default "
                "constructor");
  expected<T> into{T{}};
  if (auto read = read_row_into(from, *into); !read)
    return std::unexpected(std::move(read).error());
  return into;
}

/// A struct's values for `insert_sql`, one for each placeholder: every column
/// the database does not fill in, in the description's order.
/// @returns `errc::wrong_type` or `errc::undecodable`, naming the column, for a
///          member no column can keep.
template <described T>
expected<std::vector<value>> insert_values(const T& from) {
  std::vector<value> values;
  if (auto written = detail::put_row<T>(&from, values); !written)
    return std::unexpected(std::move(written).error());
  return values;
}

} // namespace inbox
