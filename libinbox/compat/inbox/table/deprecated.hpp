#pragma once

// Released names of the table layer that have been replaced.
// "inbox/table/table.hpp" includes this header.

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "inbox/table/custom_event.hpp"
#include "inbox/table/form.hpp"
#include "inbox/table/placeholder.hpp"
#include "inbox/table/role.hpp"

namespace inbox {

/// @deprecated Use `transaction_mode`.
using opening = transaction_mode;

/// @deprecated Use `placeholder`.
using param = placeholder;

/// @deprecated Use `custom_event`.
using own_event = custom_event;

/// The events that accepted custom SQL under this name.
/// @deprecated Use `custom_events`, which also has `snooze` and `recover`.
inline constexpr std::array own_events{
  event::claim,       event::fetch,   event::ack,         event::retry,
  event::retry_after, event::discard, event::dead_letter, event::extend,
  event::lock,        event::unlock,
};

/// @deprecated Use `is_custom_event`.
constexpr bool is_own_event(event e) noexcept {
  return is_custom_event(e);
}

/// @deprecated Use `custom_event_names`.
inline std::string own_event_names() {
  return custom_event_names();
}

/// @deprecated Use `check_custom`.
inline expected<void> check_own(const std::vector<custom_event>& all, form in) {
  return check_custom(all, in);
}

/// @deprecated Use `find_custom`.
inline expected<const custom_event*>
find_own(const std::vector<custom_event>& all, event what,
         std::string_view database) {
  return find_custom(all, what, database);
}

/// @deprecated Search `named_roles` by `to_string`.
constexpr std::optional<column_role>
parse_role(std::string_view name) noexcept {
  for (const auto role : named_roles)
    if (to_string(role) == name)
      return role;
  return std::nullopt;
}

} // namespace inbox
