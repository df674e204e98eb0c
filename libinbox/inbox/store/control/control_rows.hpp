#pragma once

// How rows of `inbox_control` are named, for their readers and for the
// migration that converts them.

#include <format>
#include <string>

#include "inbox/values/short_id.hpp"

namespace inbox::control_rows {

/// Ends the value of a pause or cancellation that counts only for the tables of
/// the schema in which it is stored.
inline constexpr std::string_view scoped_suffix = " (scoped)";

// The kinds of a schedule's rows; see `slot_line`.
inline constexpr const char* slot_kind = "schedule";
inline constexpr const char* mark_kind = "schedule_mark";
inline constexpr const char* cursor_kind = "schedule_cursor";

/// @param group empty for a table without groups.
inline std::string cursor_name(std::string_view table, std::string_view group,
                               std::string_view schedule) {
  const auto name = std::format("{} | {} | {}", table, group, schedule);
  return short_id(value_view::text(name));
}

} // namespace inbox::control_rows
