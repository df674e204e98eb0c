#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "inbox/values/value.hpp"

namespace inbox {

/// What became of a signal.
enum class signal_result : std::uint8_t {
  delivered, ///< The workflow was waiting for it, and is due now.
  stored,    ///< It is kept until the workflow waits for it.
  duplicate, ///< The job has a signal of that name, which stays as it is.
  too_late,  ///< The wait has timed out, or the job has finished.
};

/// The result as it is printed.
std::string_view to_string(signal_result result) noexcept;

/// A signal for one job.
struct job_signal {
  value job;                 ///< the job's id
  std::string name;          ///< as the workflow passes it to `steps::signal`
  std::string json = "null"; ///< its value
};

/// Sends signals through a `Target`, as `job_target` adds jobs.
template <class Target>
struct signal_target;

} // namespace inbox
