#pragma once

#include "inbox/decisions/settle.hpp"

namespace inbox {

/// Begins the error of an expired job.
inline constexpr std::string_view expired_prefix = "expired at ";

/// The reason of the snooze by which a limit puts a job off.
inline constexpr std::string_view held_back_reason = "held back by a limit";

/// The last instant at which a job may start, by its `expiry_header` and its
/// queue's `expires_after`. Nothing if it has neither, if a shutdown or a crash
/// has interrupted its last run, and for a workflow that has begun.
/// @returns `errc::undecodable` if the header is not a time.
expected<std::optional<time_point>> expiry_of(const delivery& job);

/// What workers return for a job that has expired while it waited for them.
inline std::unexpected<failure> too_late_to_start() {
  return refuse(errc::not_started, "the job has expired");
}

/// Makes a job that returns after an interrupted run exempt from expiry, until
/// its next outcome. The mark is its last error.
void mark_interrupted(settlement& end, const delivery& job);

/// Puts a job off for a limit. Its due time changes, and its deadline does not.
decided hold_back(const delivery& job, duration wait);

} // namespace inbox
