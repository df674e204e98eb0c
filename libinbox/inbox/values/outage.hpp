#pragma once

#include "inbox/values/error.hpp"

namespace inbox {

/// Whether the database could not be reached, or the connection was lost.
/// A start that waits for the database repeats its step after these errors.
inline bool is_outage(const failure& why) noexcept {
  return why.code() == errc::connect || why.code() == errc::connection_lost
         || why.code() == errc::outcome_unknown;
}

} // namespace inbox
