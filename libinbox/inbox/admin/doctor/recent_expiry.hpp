#pragma once

#include "inbox/admin/admin.hpp"
#include "inbox/decisions/expiry.hpp"

namespace inbox {

/// How long doctor and the web UI report a job that has expired.
inline constexpr auto expiry_report_period = std::chrono::hours{1};

/// When a job last expired, among the few that were processed last. Nothing if
/// none did, or if the table does not show it.
inline std::optional<time_point> read_recent_expiry(admin& api,
                                                    const subscription& queue) {
  constexpr std::uint32_t sample_size = 20;
  const auto latest = api.search(queue, {.state = job_state::processed,
                                         .limit = sample_size,
                                         .time_limit = duration::zero()});
  if (!latest)
    return std::nullopt;
  for (const auto& preview : latest->jobs) {
    const auto& job = preview.summary;
    const auto error = job.last_error.view().as_octets().value_or("");
    if (job.is_discarded && error.starts_with(expired_prefix))
      return job.processed_at.view().as_time();
  }
  return std::nullopt;
}

} // namespace inbox
