#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "inbox/values/progress.hpp"

namespace inbox {

/// Whether a job has ended, and how.
enum class result_state : std::uint8_t {
  unfinished, ///< It waits or runs.
  done,       ///< Its handler acknowledged it.
  dropped,    ///< Its handler or a failure policy dropped it.
  dead,       ///< It is a dead letter.
  cancelled,  ///< It was cancelled.
};

/// The state as inboxctl names it.
std::string_view to_string(result_state state) noexcept;

/// What a job has returned, or why it has not.
struct job_result {
  result_state state = result_state::unfinished; ///< how it has ended
  std::optional<std::string> result{};           ///< what `ack_with` was given
  /// The final error, or the latest one of an unfinished job. For a job that is
  /// done it is empty, unless its result could not be stored.
  std::string error{};
  std::optional<job_progress> progress{}; ///< the last report that was written

  /// Whether the job will not run again.
  bool has_ended() const noexcept { return state != result_state::unfinished; }
};

} // namespace inbox
