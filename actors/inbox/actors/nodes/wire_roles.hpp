#pragma once

#include <algorithm>
#include <array>
#include <cstdint>

#include "inbox/table/table.hpp"

namespace inbox::actors {

/// What a worker node must know about a column.
struct wire_role {
  column_role role = column_role::data;
  bool counts_from_zero = false; ///< for the attempt column
  bool is_header = false;
  /// A header's type, if its text depends on it.
  column_type type = column_type::unknown;

  friend bool operator==(const wire_role&, const wire_role&) = default;
};

/// A column's role travels to a node as its index here, because the values of
/// `column_role` change when a role is added. Only append to this list.
inline constexpr std::array<wire_role, role_count + 2> wire_roles{{
  {.role = column_role::id},
  {.role = column_role::group},
  {.role = column_role::partition_key},
  {.role = column_role::unique_key},
  {.role = column_role::priority},
  {.role = column_role::retry_after},
  {.role = column_role::attempt},
  {.role = column_role::locked_until},
  {.role = column_role::processed_at},
  {.role = column_role::created_at},
  {.role = column_role::last_error},
  {.role = column_role::history},
  {.role = column_role::headers},
  {.role = column_role::payload},
  {.role = column_role::data},
  {.role = column_role::fetched},
  {.role = column_role::status},
  {.role = column_role::attempt, .counts_from_zero = true},
  {.role = column_role::result},
  {.role = column_role::progress},
  {.role = column_role::run_id},
  {.role = column_role::parent},
  {.is_header = true},
  {.is_header = true, .type = column_type::boolean},
  {.is_header = true, .type = column_type::time},
}};
static_assert(wire_roles.back() != wire_role{},
              "inbox: append the new role to wire_roles");

/// The index in `wire_roles` for a column of `description`.
inline std::uint8_t wire_number(const table& description,
                                const table_column& column) {
  wire_role wanted{.role = column.role};
  if (column.role == column_role::max_attempts
      || column.role == column_role::max_retries)
    wanted.role = column_role::data; // which follows them in a row
  if (column.role == column_role::attempt)
    wanted.counts_from_zero = description.attempts_from() == 0;
  if (column.role == column_role::data && column.is_header) {
    wanted.is_header = true;
    if (column.type == column_type::boolean || column.type == column_type::time)
      wanted.type = column.type;
  }
  return static_cast<std::uint8_t>(std::ranges::find(wire_roles, wanted)
                                   - wire_roles.begin());
}

} // namespace inbox::actors
