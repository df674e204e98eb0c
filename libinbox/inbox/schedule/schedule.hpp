#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "inbox/values/time.hpp"

namespace inbox {

/// See "inbox/table/new_row.hpp".
enum class duplicate : std::uint8_t;

/// What becomes of a schedule's slots at which no process ran. A slot is a time
/// that the schedule names.
enum class missed_slots : std::uint8_t {
  run_once, ///< The last one gets its row, late; those before it get none.
  run_all,  ///< Each of the last thousand gets its row, late.
  skip,     ///< None that is more than a minute late gets a row.
};

/// How a schedule is kept. Plain data.
struct schedule_settings {
  /// Tells it from the others of all services whose queues' tables lie in the
  /// same place. The message's name unless given.
  std::string name{};
  missed_slots missed = missed_slots::run_once; ///< once a process runs again

  // The options of each job that its message cannot hold; see `new_row`.

  duplicate on_duplicate{}; ///< `keep` by default; others need a unique key
  std::optional<duration> longest_wait{}; ///< limits the delay from replacing
  std::optional<duration> expires{};      ///< from when the job is added
  std::optional<std::string> group{};     ///< instead of the queue's own
};

/// The header that tells a handler the slot of its row, as in
/// "2026-01-02T06:00:00.000000Z". Only where the table keeps headers.
inline constexpr std::string_view slot_header = "x-schedule-slot";

} // namespace inbox
