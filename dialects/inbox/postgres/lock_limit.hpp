#pragma once

#include <string>

#include "inbox/store/lock_waits.hpp"

namespace inbox::postgres {

/// The statement that limits the lock waits of the open transaction. It never
/// raises the connection's own limit.
inline std::string lock_limit_text(duration limit) {
  // Zero would mean no limit, and the server also takes short locks of its own.
  const auto wait = std::chrono::ceil<std::chrono::milliseconds>(
    std::max<duration>(limit, 5ms));
  const auto time = std::to_string(wait.count());
  auto text = "SELECT set_config('lock_timeout', '" + time + "', true)";
  if (limit > store::brief_lock_wait)
    text += " WHERE current_setting('lock_timeout')::interval NOT BETWEEN "
            "'1ms' AND '"
            + time + "ms'";
  return text;
}

} // namespace inbox::postgres
