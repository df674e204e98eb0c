#pragma once

#include <string>
#include <vector>

#include "inbox/admin/results.hpp"

namespace inbox {

/// Which jobs `admin::search` returns. A job must meet every condition that is
/// set.
struct search_options {
  std::optional<job_state> state{}; ///< By default, dead letters too.
  std::optional<value> id{};        ///< The job's id.
  std::string key{};   ///< Equals the unique key or the partition key.
  std::string error{}; ///< Is part of the last error, ignoring case.
  /// The job finished at or after this time. An unfinished job is compared by
  /// its due time or, if the table has none, by its creation time.
  std::optional<time_point> from{};
  std::optional<time_point> until{}; ///< The exclusive end of that period.
  std::uint32_t limit = 50;          ///< Jobs per page, from 1 to 1000.
  std::string cursor{};              ///< `next` of the previous page.
  /// After this time the search starts no further scan, and returns what it
  /// has found.
  duration time_limit = std::chrono::seconds{2};
  bool only_unfinished = false; ///< Leaves out processed and dead jobs.
};

/// A job with the start of its payload. A value is NULL if the table lacks its
/// column.
struct job_preview {
  /// The length of `payload`, in characters or, for a binary column, bytes.
  static constexpr std::size_t payload_length = 200;

  job_summary summary; ///< The fields that `admin::list` returns.
  value payload;       ///< The first `payload_length` characters.
  value progress;      ///< What the handler last reported, as JSON text.
  value unique_key;    ///< Its unique key.
  value partition_key; ///< Its partition key.
  value created_at;    ///< When it was added.
  value status;        ///< Its status column, as stored.
};

/// One page of a search.
struct search_page {
  /// Unfinished jobs in claim order, then finished jobs, newest first.
  std::vector<job_preview> jobs;
  /// Pass it as `cursor` to continue. Empty if all jobs were searched.
  std::string next;
  /// True if the time limit ended the page early. More jobs may match.
  bool timed_out = false;
  std::uint64_t scanned = 0; ///< The number of jobs that this call examined.
};

} // namespace inbox
