#pragma once

// nlohmann_json copies, compares and prints by recursion, and reads CBOR and
// MessagePack so too: a deeply nested document overflows the stack. These
// checks run before parsing, in one pass. They do not validate.

#include <cstddef>
#include <string>
#include <string_view>

namespace inbox::detail {

/// How many arrays and objects may be nested in one another.
inline constexpr std::size_t max_json_depth = 1000;

/// Whether JSON text is nested deeper than `max_json_depth`.
bool is_json_too_deep(std::string_view text);

/// Whether CBOR is nested deeper than `max_json_depth`.
bool is_cbor_too_deep(std::string_view bytes);

/// Whether MessagePack is nested deeper than `max_json_depth`.
bool is_message_pack_too_deep(std::string_view bytes);

/// An error message that begins with `subject` and names the limit.
std::string too_deep_message(std::string_view subject);

} // namespace inbox::detail
