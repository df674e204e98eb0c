#pragma once

#include "inbox/sql/lent_trip.hpp"

namespace inbox::sql {

/// Writes one event of each of these rows in the open transaction.
/// @returns for each row whether it was still held.
using rows_writer
  = std::function<expected<std::vector<bool>>(std::span<const settlement>)>;

/// Whether the trip has checkpoints, or a settlement with `job_writes`.
bool has_writes(const trip& request) noexcept;

/// Extensions and checkpoints skip rows that another transaction has locked,
/// which makes these look lost. Answers `held` for each that may still be held.
/// @param read runs `event::peek`.
trip_result
with_skipped_rows(const trip& request, trip_result result,
                  const std::function<expected<bool>(const settlement&)>& read);

/// Runs a trip that has `job_writes`, in any form. The jobs that have some
/// share one transaction, and the rest of the trip runs as usual.
/// @param write_rows may be empty; `steps.write` then writes each row.
trip_result run_writing(connection& database, const dialect& sql,
                        const trip& request, const lent_steps& steps,
                        const rows_writer& write_rows = {});

} // namespace inbox::sql
