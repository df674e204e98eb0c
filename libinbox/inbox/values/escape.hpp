#pragma once

#include <string>
#include <string_view>

namespace inbox {

/// Makes text safe to print on one line of a terminal: control characters and
/// bytes that are not UTF-8 become hexadecimal escapes.
std::string escape_controls(std::string_view text);

} // namespace inbox
