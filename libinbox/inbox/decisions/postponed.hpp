#pragma once

#include <algorithm>
#include <charconv>
#include <optional>
#include <string>
#include <string_view>

#include "inbox/values/error.hpp"
#include "inbox/values/time.hpp"

namespace inbox {

/// The shortest wait of a postponed job.
inline constexpr duration postponement = std::chrono::seconds{5};

/// The `failure::native` code of a postponed job is this and its wait.
inline constexpr std::string_view postponed_code = "postponed ";

/// A handler's result that snoozes a job whose table has no due times. The job
/// is released without spending an attempt, and waits in this process.
inline failure postponed(std::string reason, duration wait = {}) {
  return failure{errc::not_started, std::move(reason)}.with_native(
    std::string{postponed_code}
    + std::to_string(std::max(wait, postponement).count()));
}

/// The job's wait, if `postponed` made the failure.
inline std::optional<duration> postponed_for(const failure& why) {
  const std::string_view code = why.native();
  if (why.code() != errc::not_started || !code.starts_with(postponed_code))
    return std::nullopt;
  duration::rep wait = 0;
  std::from_chars(code.data() + postponed_code.size(),
                  code.data() + code.size(), wait);
  return duration{wait};
}

} // namespace inbox
