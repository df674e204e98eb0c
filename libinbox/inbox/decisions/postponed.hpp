#pragma once

#include <string>
#include <string_view>

#include "inbox/values/error.hpp"
#include "inbox/values/time.hpp"

namespace inbox {

/// How long a postponed job waits.
inline constexpr duration postponement = std::chrono::seconds{5};

/// The `failure::native` code of a postponed job.
inline constexpr std::string_view postponed_code = "postponed";

/// A handler's result that snoozes a job whose table has no due times. The job
/// is released without spending an attempt, and waits in this process.
inline failure postponed(std::string reason) {
  return failure{errc::not_started, std::move(reason)}.with_native(
    std::string{postponed_code});
}

/// Whether `postponed` made the failure.
inline bool is_postponed(const failure& why) {
  return why.code() == errc::not_started && why.native() == postponed_code;
}

} // namespace inbox
