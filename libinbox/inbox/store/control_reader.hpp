#pragma once

#include <map>
#include <optional>

#include "inbox/store/control/control_scope.hpp"
#include "inbox/values/time.hpp"

namespace inbox {

/// Reads the control rows of queue tables over and over, and fills no server's
/// log with errors: a table that is missing is looked for first, and one that
/// may not be read is left alone for a minute. Used by one thread at a time,
/// which waits for the database.
class control_reader {
public:
  using lines = control_scope::lines;

  /// What is known of one queue table's pauses and cancellations.
  struct result {
    expected<lines> rows;
    /// The control table exists, and retrying will not make it readable.
    bool is_refused = false;
    std::optional<failure> blind_spot{}; ///< see `control_scope::blind_spot`
  };

  /// @param speaks outlives this.
  /// @param beside a queue's table.
  control_reader(const dialect& speaks, const table_name& beside)
    : sql_{speaks}, queue_tables_{beside} {}

  /// Adds a queue table, before the first read.
  /// @returns its position in the results of `read_all`.
  std::size_t watch(const table_name& queue_table);

  /// Queries each control table once, however many queue tables share it.
  std::vector<result> read_all(connection& on, instant now);

  /// @returns the first table's pauses and cancellations; `errc::statement`
  ///          when they may not be read, also while the table is left alone.
  expected<lines> read(connection& on, instant now) {
    return std::move(read_all(on, now).front().rows);
  }

private:
  struct refusal {
    failure why;
    instant retry_at;
  };
  /// By the table's `steering_lookup`.
  using stored_rows = std::map<std::string, expected<lines>>;

  /// @returns whether the tables were looked up just now.
  expected<bool> locate(connection& on, instant now);
  expected<bool> has_new_table(connection& on) const;
  stored_rows read_tables(connection& on, instant now, bool is_located);
  result result_for(const control_scope& scope, const stored_rows& all) const;

  const dialect& sql_;
  std::vector<table_name> queue_tables_;
  std::vector<control_scope> scopes_; ///< by queue table
  instant expiry_{};
  std::map<std::string, refusal> refusals_; ///< keyed like `stored_rows`
};

} // namespace inbox
