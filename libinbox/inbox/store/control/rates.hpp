#pragma once

// The table `inbox_rates`, beside the jobs' table: the recent starts of each
// key under a rate limit. All times are the database's.

#include "inbox/store/executor.hpp"

namespace inbox::store {

struct rate_row {
  std::int64_t id = 0;    ///< a hash of the table, the queue and the key
  std::int64_t stamp = 0; ///< changes with each write; 0 if no row is known
  std::vector<time_point> free_at{}; ///< of each permit; ten at most
};

/// The statements that create the table.
std::vector<std::string> rates_ddl(const dialect& sql, const table_name& jobs);

/// The jobs' table with its schema. The functions below take an executor for
/// this name, so that processes with different search paths share their rates.
expected<table_name> resolve_for_rates(const executor& tables);

/// Writes each row that is missing, still has its `stamp`, or has only permits
/// that were free at `idle_at`. A row that is written gets `new_stamp`.
/// @returns the rows as they are afterwards, in the same order.
expected<std::vector<rate_row>> exchange_rates(const executor& tables,
                                               std::span<const rate_row> rows,
                                               std::int64_t new_stamp,
                                               time_point idle_at);

} // namespace inbox::store
