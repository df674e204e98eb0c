#pragma once

// Released names of the rules for custom SQL that have been replaced.

#include <optional>
#include <string_view>

#include "inbox/table/custom_rules.hpp"
#include "inbox/table/deprecated.hpp"

namespace inbox {

/// @deprecated Use `custom_fault`.
using own_fault = custom_fault;

/// @deprecated Use `custom_step`.
using own_step = custom_step;

/// @deprecated Use `next_custom_step`.
constexpr custom_step next_own_step(std::string_view& rest) noexcept {
  return next_custom_step(rest);
}

/// @deprecated Use `custom_meaning`.
constexpr std::optional<placeholder::meaning>
own_meaning(event of, form in, std::string_view name) noexcept {
  return custom_meaning(of, in, name);
}

/// @deprecated Use `find_custom_fault`.
template <class Texts>
constexpr custom_fault find_own_fault(event of, form in,
                                      const Texts& texts) noexcept {
  return find_custom_fault(of, in, texts);
}

} // namespace inbox
