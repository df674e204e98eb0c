#pragma once

// While a process cannot write some jobs of a queue, it lists them in a row of
// inbox_processes. `doctor` shows the list. Other processes leave out the jobs
// whose leases could not be extended, so the list stands in for those leases.

#include "inbox/store/executor.hpp"

namespace inbox::store {

/// A job whose write is locked out or rejected.
struct troubled_job {
  std::string id{};       ///< as `id_text` writes it
  std::string write{};    ///< the event that fails, such as "ack"
  bool is_locked = false; ///< otherwise the database rejects the write
  std::string error{};
  /// Its entry in a `skip_list`; empty if other processes may claim the job.
  std::string skip_key{};
};

/// An id as `dialect::skip_condition` looks for it.
std::string skip_key(const value& id);
/// The value of `claim_order::skipped`.
std::string skip_list(std::span<const std::string> keys);

/// A new id for the row of one process and queue.
std::string new_report_id();

/// Replaces a report, or deletes it if there are no jobs.
/// @param skips_until by the host's clock, like a lease.
[[nodiscard]] expected<void> write_report(const executor& queue,
                                          const std::string& report_id,
                                          std::span<const troubled_job> jobs,
                                          time_point skips_until);

/// The jobs of the queue in all recent reports but one.
/// @pre the table exists.
[[nodiscard]] expected<std::vector<troubled_job>>
read_reports(const executor& queue, const std::string& except_id = {});

} // namespace inbox::store
