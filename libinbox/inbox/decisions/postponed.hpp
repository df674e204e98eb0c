#pragma once

#include <algorithm>
#include <charconv>
#include <string>
#include <string_view>

#include "inbox/values/error.hpp"
#include "inbox/values/time.hpp"

namespace inbox {

/// The shortest wait of a postponed job.
inline constexpr duration postponement = std::chrono::seconds{5};

/// A `failure::native` code that begins with this ends with a wait.
inline constexpr std::string_view wait_code = "wait ";

/// Makes a job that returns after this failure wait at least that long. Without
/// due times in its table, it waits in this process.
inline failure with_wait(failure why, duration wait) {
  return std::move(why).with_native(std::string{wait_code}
                                    + std::to_string(wait.count()));
}

/// The wait that `with_wait` has set; otherwise zero.
inline duration wait_of(const failure& why) {
  const std::string_view code = why.native();
  duration::rep wait = 0;
  if (code.starts_with(wait_code))
    std::from_chars(code.data() + wait_code.size(), code.data() + code.size(),
                    wait);
  return duration{wait};
}

/// A handler's result that snoozes a job whose table has no due times. The job
/// is released without spending an attempt.
inline failure postponed(std::string reason, duration wait) {
  return with_wait({errc::not_started, std::move(reason)},
                   std::max(wait, postponement));
}

} // namespace inbox
