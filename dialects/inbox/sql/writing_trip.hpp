#pragma once

#include "inbox/sql/lent_trip.hpp"

namespace inbox::sql {

/// Writes one event of each of these rows in the open transaction.
/// @returns for each row whether it was still held.
using rows_writer
  = std::function<expected<std::vector<bool>>(std::span<const settlement>)>;

/// A `rows_writer` for a database that takes one row at a time.
expected<std::vector<bool>>
write_singly(std::span<const settlement> rows,
             const std::function<expected<bool>(const settlement&)>& write);

/// Whether the trip leaves this settlement out if the job's row is locked.
inline bool skips_locked(const trip& request, const settlement& job) noexcept {
  return request.locks == lock_rule::skip
         || (request.locks == lock_rule::brief && job.writes);
}

/// Whether the trip needs `run_writing`: it has checkpoints, a settlement with
/// `job_writes`, or settlements that skip locked jobs.
bool has_writes(const trip& request) noexcept;

/// A job that was skipped because its row is locked looks lost. This finds out
/// which of them are still held, and corrects their results. An extension that
/// was blocked or rejected also becomes `held` if its job is.
/// @param read runs `event::peek`.
trip_result with_skipped_rows(const trip& request, trip_result result,
                              const rows_writer& read);

/// Runs a trip that has `job_writes`, in any form. The jobs that have some
/// share one transaction, and the rest of the trip runs as usual.
/// @param write_rows may be empty; `steps.write` then writes each row.
trip_result run_writing(connection& database, const dialect& sql,
                        const trip& request, const lent_steps& steps,
                        const rows_writer& write_rows = {});

} // namespace inbox::sql
