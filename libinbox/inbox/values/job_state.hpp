#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

namespace inbox {

/// The state of a job in its table.
enum class job_state : std::uint8_t {
  ready,     ///< Due, and not claimed.
  delayed,   ///< Not due yet, or its due time is unreadable.
  in_work,   ///< Claimed by a worker.
  processed, ///< Finished, and kept in the table.
  dead,      ///< A dead letter.
};

/// Every state.
inline constexpr std::array job_states{job_state::ready, job_state::delayed,
                                       job_state::in_work, job_state::processed,
                                       job_state::dead};

/// The name that inboxctl, the page and the metrics use.
constexpr std::string_view to_string(job_state state) noexcept {
  constexpr std::string_view names[] = {"ready", "delayed", "in-work",
                                        "processed", "dead"};
  return names[static_cast<std::size_t>(state)];
}

/// The state with that name, if there is one.
constexpr std::optional<job_state> parse_job_state(std::string_view name) {
  for (const auto state : job_states)
    if (to_string(state) == name)
      return state;
  return std::nullopt;
}

} // namespace inbox
