#pragma once

// What a job's row records about its earlier attempts.

#include "inbox/delivery/cells/role_cell.hpp"

namespace inbox {

/// How the attempt before this one has ended.
enum class previous_attempt : std::uint8_t {
  settled, ///< with an outcome, or there was none
  lost,    ///< with its process or its lease
  unknown, ///< The table has no history, and the job has no error.
};

/// A claim counts an attempt, and a failure adds a line with its number to the
/// history. So an attempt without a line was lost.
previous_attempt previous_attempt_of(const delivery& job);

/// Whether an operator has ended the previous attempt, which is no crash.
bool was_evicted(const delivery& job);

struct lost_attempts {
  std::uint64_t count = 0; ///< since the last outcome
  bool is_certain = true;  ///< The table has a history.
};

/// Without a history, an old error can hide a crash. So one is assumed in a
/// job's last two attempts.
[[nodiscard]] lost_attempts lost_attempts_of(const delivery& job);

/// Makes the settlement add a history line for each attempt that was lost.
void record_lost_attempts(settlement& end, const delivery& job);

} // namespace inbox
