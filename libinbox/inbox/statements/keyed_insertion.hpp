#pragma once

// Adds a job once for each request key. The key and the job's id are a row of
// inbox_replies, which outlives the job.

#include "inbox/statements/insertion.hpp"

namespace inbox {

/// The request keys of an insertion's rows, which are distinct.
struct insertion_keys {
  const dialect* sql = nullptr;
  table_name jobs;
  /// Columns of the jobs' table whose types the statements' values have.
  std::uint16_t text_column = 0;
  std::uint16_t integer_column = 0;
  std::string group{}; ///< of all rows
  std::vector<std::string> keys{};
  /// The insertion's statement for a single row.
  std::shared_ptr<const statement> insert_one{};
};

/// This and the group stand where a reply has its actor's key.
inline constexpr std::string_view job_key_scope = "inbox.jobs:";

/// An insertion has at most this many rows with request keys.
inline constexpr std::size_t max_keyed_rows = 100;

/// Runs an insertion, and leaves out the rows whose keys are known.
/// @pre a transaction is open.
expected<std::vector<row_id>> add_once(const insertion& rows,
                                       const statement_runner& runner);

} // namespace inbox
