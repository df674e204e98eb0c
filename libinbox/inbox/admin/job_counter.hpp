#pragma once

#include <vector>

#include "inbox/admin/results.hpp"
#include "inbox/statements/driver.hpp"

namespace inbox {

namespace store {
class finished_counts;
}

/// One query of a `job_counter`, and the fields of `queue_stats` that it fills.
enum class count_scope : std::uint8_t {
  /// Ready, delayed and running jobs, and the age of the oldest ready job. Jobs
  /// that are held by a row lock count as ready.
  unfinished,
  /// Row lock form: the running jobs among the first 100 that are due, and the
  /// age of the oldest other one.
  locked,
  processed, ///< Finished jobs that the table keeps.
  dead,      ///< Dead letters.
};

/// Counts a queue's jobs periodically, for dashboards and metrics. Unlike
/// `admin::stats` it runs one query at a time, so that a caller can run a slow
/// one less often. In the standard table it remembers the numbers of old
/// finished jobs, so a change by hand among them may show only some counts
/// later. Thread-safe.
class job_counter {
public:
  /// Does not connect.
  /// @returns `errc::declaration` for a queue without a table, as in a broker.
  static expected<job_counter> make(const database& target, subscription queue);

  /// The queue whose jobs are counted.
  const subscription& queue() const noexcept { return queue_; }
  /// The queries that apply to the queue's table; `unfinished` comes first.
  std::vector<count_scope> scopes() const;
  /// Whether the query applies to the queue's table.
  bool has(count_scope scope) const noexcept;

  /// Runs one query on an open connection.
  /// @returns `errc::invalid_setting` if it does not apply to the table.
  expected<queue_stats> count(connection& link, count_scope scope) const;

  /// Interprets the result of one query.
  static queue_stats read(count_scope scope, const row_set& result);

private:
  job_counter(subscription queue, look_statements statements);
  const statement* query(count_scope scope) const noexcept;

  subscription queue_;
  look_statements statements_;
  const dialect* sql_ = nullptr;
  std::shared_ptr<store::finished_counts> finished_; ///< standard table only
};

} // namespace inbox
