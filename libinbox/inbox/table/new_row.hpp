#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "inbox/values/headers.hpp"
#include "inbox/values/time.hpp"
#include "inbox/values/value.hpp"

namespace inbox {

/// The header with the last instant at which a job may start, in RFC 3339.
inline constexpr std::string_view expiry_header = "inbox-expires";

/// What a new job does to the unfinished job that has its unique key. Unless
/// that is kept, a job that is running gives up the key, and the new one is
/// added beside it.
enum class duplicate : std::uint8_t {
  keep,     ///< Nothing, unless the table's unique key `replaces`.
  replace,  ///< The waiting job becomes the new one, with its due time.
  throttle, ///< The waiting job becomes the new one, but keeps its due time.
};

/// A row to add to a queue, by what its columns mean. What is not set keeps
/// its default: due now, first attempt, priority 0, no headers.
struct new_row {
  std::string payload{}; ///< octets; kept exactly
  header_map headers{};  ///< refused where the table has no column for them
  duration delay{};      ///< until the row is due
  std::optional<std::int64_t> priority{}; ///< smaller ones are claimed first
  /// Rows of one key can run in order.
  std::optional<std::string> partition_key{};
  std::optional<std::string> group{}; ///< instead of the queue's own
  /// Names the task: the table has one row of each key. None is never there.
  std::optional<std::string> unique_key{};
  duplicate on_duplicate = duplicate::keep; ///< needs a unique key
  /// Replacing does not delay a job for longer than this after it was added.
  std::optional<duration> longest_wait{};
  /// The job is discarded unless it starts within this time from now.
  std::optional<duration> expires{};
  /// When the job is due, instead of a `delay`. A time in the past means now.
  std::optional<time_point> run_at{};
  /// See `job_options::request_key`. It needs a standard table.
  std::optional<std::string> request_key{};
};

/// The id of a row that was to be added, or of the one that has its unique key.
struct row_id : value {
  /// What became of the row.
  enum class fate : std::uint8_t {
    added,    ///< It is new.
    replaced, ///< The row that has its key was written anew.
    kept,     ///< The row that has its key is as it was.
  };

  row_id() = default;
  /// Of a new row, unless it says otherwise.
  row_id(value id, fate what = fate::added) noexcept
    : value{std::move(id)}, became{what} {}

  /// Whether no row had its key.
  bool is_new() const noexcept { return became == fate::added; }

  fate became = fate::added; ///< not compared
};

} // namespace inbox
