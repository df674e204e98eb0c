#pragma once

#include "inbox/postgres/session.hpp"

namespace inbox::postgres {

/// Writes one event of each row in the open transaction, in one round trip.
/// @returns for each row whether it was still held.
expected<std::vector<bool>> write_rows(session& on, const statement_set& set,
                                       std::span<const settlement> rows,
                                       time_point now);

} // namespace inbox::postgres
