#pragma once

#include <algorithm>
#include <string>
#include <string_view>

#include "inbox/values/error.hpp"
#include "inbox/values/text/numbers.hpp"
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
  if (!code.starts_with(wait_code))
    return {};
  return duration{
    leading_number<duration::rep>(code.substr(wait_code.size())).value_or(0)};
}

/// A handler's result that snoozes a job whose table has no due times. The job
/// is released without spending an attempt.
inline failure postponed(std::string reason, duration wait) {
  return with_wait({errc::not_started, std::move(reason)},
                   std::max(wait, postponement));
}

} // namespace inbox
