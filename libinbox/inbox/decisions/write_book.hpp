#pragma once

#include <map>
#include <set>

#include "inbox/commit/job_channel.hpp"
#include "inbox/decisions/lease_book.hpp"
#include "inbox/decisions/retry_groups.hpp"

namespace inbox {

/// Keeps the fenced writes of running jobs until they are answered. All that
/// wait leave in one round trip, and a job's writes keep their order. Not
/// thread-safe; kept by the leaseholder alone.
class write_book {
public:
  /// The writes wait for the next round trip.
  void add(std::vector<fenced_write> writes);

  /// When `take` has writes; nothing if none waits.
  std::optional<instant> next_due() const;

  /// Adds the waiting writes of up to `most` jobs to `trip`. Those of a job
  /// whose lease is being extended, or is not in the book yet, go on waiting.
  /// Those of a job that has lost its lease fail.
  /// @returns the jobs that have been settled meanwhile.
  std::vector<delivery_number> take(lease_book& leases, instant now,
                                    std::size_t most,
                                    std::vector<checkpoint>& trip);

  /// Answers the writes that were sent. Those that have met a lock are set
  /// aside, and leave apart from the others.
  void on_written(const std::vector<settled>& results, instant now);

  /// Fails the writes that wait.
  void fail_waiting(const failure& why);

  /// Fails every write, also those that were sent.
  void fail_all();

private:
  using writes_by_job = std::map<delivery_number, std::vector<fenced_write>>;

  /// @returns false if the job's writes go on waiting.
  bool send(writes_by_job::iterator job, lease_book& leases, instant now,
            std::vector<checkpoint>& trip, std::vector<delivery_number>& gone);

  writes_by_job waiting_;
  writes_by_job sent_;
  std::set<delivery_number> set_aside_; ///< of `waiting_`
  retry_groups<delivery_number> groups_;
  std::uint32_t failures_of_sent_ = 0;
};

} // namespace inbox
