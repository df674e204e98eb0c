#pragma once

// Reads the payloads of claimed jobs: those that a claim has left out (see
// `table::defers_payloads`), and those that may have changed since.

#include <map>

#include "inbox/store/executor.hpp"

namespace inbox::store {

/// By `id_text`. A job that was deleted has no entry.
using rows_by_id = std::map<std::string, row>;

/// Each job's id, and the size of its payload in bytes.
expected<rows_by_id> read_payload_sizes(const executor& tables,
                                        std::span<const value> ids);

/// Each job's id, payload and headers.
expected<rows_by_id> read_payloads(const executor& tables,
                                   std::span<const value> ids);

} // namespace inbox::store
