#pragma once

// Released names of table descriptions that have been replaced.
// "inbox/describe/roles.hpp" includes this header.

#include "inbox/describe/fact.hpp"
#include "inbox/table/deprecated_rules.hpp"

namespace inbox::role {

/// @deprecated Use `custom`.
template <event What, class Db, detail::text... Texts>
consteval auto own() {
  return detail::custom_part<What, Db, Texts...>{};
}

} // namespace inbox::role
