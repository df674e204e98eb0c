#pragma once

#include <cstdint>
#include <optional>

#include "inbox/values/row.hpp"

namespace inbox {

/// What an outbox keeps of one name.
struct record_counts {
  std::uint64_t waiting = 0;   ///< that nobody has processed
  std::uint64_t processed = 0; ///< and kept in the table
  /// Since the oldest one that waits was added or, where nothing tells that,
  /// became due.
  std::optional<double> oldest_seconds;

  /// Reads an answer of three columns: how many records there are, how many of
  /// them are processed, and when the oldest of the others was added. That is a
  /// time or, on SQLite, a Julian day.
  static record_counts read(const row_set& answer, time_point now);
};

} // namespace inbox
