#pragma once

// Times as users type them. Stored values are read with `parse_time`.

#include "inbox/values/time.hpp"

namespace inbox::detail {

/// Reads "now", or what `parse_time` reads. "UTC" may follow the time, or come
/// before its offset. Ignores case and surrounding blanks.
std::optional<time_point> parse_time_input(std::string_view text,
                                           time_point now);

/// Reads what `parse_time_input` does, or an age such as "1h 30m".
std::optional<time_point> parse_time_or_age(std::string_view text,
                                            time_point now);

} // namespace inbox::detail
