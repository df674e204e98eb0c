#pragma once

// Values in commands that are printed for pasting into a shell. A shell cannot
// pass a NUL byte in an argument: print no command for a value that has one.

#include <string>
#include <string_view>

namespace inbox::detail {

/// Quotes text as one word that the shell does not expand. Control characters
/// and bytes that are not UTF-8 are escaped as $'\ooo'.
std::string shell_quote(std::string_view text);

/// Quotes text unless it is a plain word already.
std::string shell_word(std::string_view text);

} // namespace inbox::detail
