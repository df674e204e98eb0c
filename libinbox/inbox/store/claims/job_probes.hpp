#pragma once

// Queries that find out why the write of a job fails. They change nothing.

#include "inbox/store/executor.hpp"

namespace inbox::store {

/// A due job that fails every claim which includes it.
struct unclaimable_job {
  value id;
  failure why;
};

/// The first due jobs without a lease, in claim order.
[[nodiscard]] expected<std::vector<value>>
first_due_jobs(const executor& queue, time_point now, std::size_t limit);

/// Writes what a claim would, and rolls that back. A batch that is rejected or
/// meets a lock is halved, until the jobs that cause it are known.
/// @returns an error if the claim fails whichever jobs it takes.
/// @pre no transaction is open.
[[nodiscard]] expected<std::vector<unclaimable_job>>
find_unclaimable(const executor& queue, std::span<const value> ids,
                 time_point now);

/// A hash of what the job's handler reads: its payload, or in a table without
/// one its data columns. Zero if the job is gone.
[[nodiscard]] expected<std::size_t> hash_content(const executor& queue,
                                                 const value& id);

} // namespace inbox::store
