#pragma once

#include <chrono>
#include <optional>
#include <string_view>

#include "inbox/schedule/time_zone.hpp"

namespace inbox {

/// The yearly rule at the end of a time zone file (RFC 8536, section 3.3), such
/// as "CET-1CEST,M3.5.0,M10.5.0/3". The date library has a parser, but only
/// some of its packages install that header, and it rejects Greenland's rule.
struct zone_rule {
  /// When the clocks change, by the local time before the change.
  struct change {
    unsigned month = 0; ///< 0 if `day` counts from 1 January
    unsigned week = 0;  ///< 1 to 5, which is the last; 0 for a fixed date
    unsigned day = 0;   ///< of the week from Sunday, the month or the year
    std::chrono::seconds time{}; ///< may be negative, or more than a day
  };

  std::chrono::seconds standard_offset{}; ///< ahead of UTC
  std::optional<std::chrono::seconds> daylight_offset{};
  change daylight_start{};
  change daylight_end{};

  /// @returns nothing if the text is not a rule.
  static std::optional<zone_rule> parse(std::string_view text);

  time_zone::span at(time_point when) const;
};

} // namespace inbox
