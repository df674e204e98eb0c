#pragma once

#include "inbox/admin/call.hpp"
#include "inbox/admin/jobs/search_cursor.hpp"
#include "inbox/statements/search_query.hpp"

namespace inbox::detail {

/// Reads a row of a list statement. jobs.cpp defines it.
job_summary read_job_summary(const row& listed, const table& jobs);

/// With a custom dead_letter statement, `dead_letter` need not name a table
/// that the library can read. It then sees no dead letters.
expected<shared_rows> or_no_dead_letters(expected<shared_rows> rows,
                                         const subscription& queue);

/// A job that a scan found.
struct job_reference {
  value id;
  bool is_dead = false;
};

/// Runs the statements of one search.
class search_reader {
public:
  /// Checks the conditions against the table's columns.
  /// @param call outlives the result.
  static expected<search_reader> open(const admin_call& call,
                                      const search_options& options);

  /// Reads the next `limit` jobs, as `search_query` describes them.
  /// @returns null after the last pass.
  expected<shared_rows> scan(const search_cursor& cursor, std::uint32_t limit);

  /// @returns one entry per job, in order; unset if the job no longer exists.
  expected<std::vector<std::optional<job_preview>>>
  previews(std::span<const job_reference> jobs) const;

private:
  explicit search_reader(const admin_call& call) : call_{&call} {}

  expected<void> set_conditions(const search_options& options,
                                std::span<const stored_column> columns);
  expected<shared_rows> read(const statement& query,
                             std::span<const value> ids) const;

  const admin_call* call_;
  std::optional<job_state> state_;
  search_query query_;
  std::vector<value> arguments_; ///< By `search_query::argument`.
  bool matches_nothing_ = false;
};

} // namespace inbox::detail
