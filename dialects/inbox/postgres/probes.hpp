#pragma once

#include "inbox/postgres/session.hpp"
#include "inbox/statements/prober.hpp"

namespace inbox::postgres {

/// How long the server may be silent. Pauses and quiet queues wait for its
/// answer before they look for themselves. Together with the time that a
/// listener is given, a dead server is noticed within 15 s.
inline constexpr duration sign_of_life = 3s;

/// Probes wait only briefly for locks and rows: a table that is locked, or long
/// to read, must not hold up the others. The claim of its own queue waits for
/// it in another session. This says how long a session stays so.
enum class short_waits : bool {
  always,   ///< It is there for probes, and was set up for them.
  one_trip, ///< It is borrowed, and has to be left as it was.
};

/// The query that has a session wait only briefly.
std::string_view shorten(short_waits lasting) noexcept;

/// Runs probes as one commit, so that the server answers once, which wakes this
/// thread once. See `prober::probe`.
expected<std::vector<std::size_t>> run_probes(session& on, short_waits lasting,
                                              std::span<const probe_order> all,
                                              time_point now);

} // namespace inbox::postgres
