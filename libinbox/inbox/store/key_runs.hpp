#pragma once

// Reads the first rows of many ranges of one index, whatever lies behind them.

#include "inbox/store/executor.hpp"

namespace inbox::store {

/// The texts are plain SQL about the table of the jobs.
struct run_query {
  std::string columns;
  /// For one range. `$0`, `$1` and `$2` stand for its values.
  std::string condition;
  std::string order;     ///< of the index
  std::size_t limit = 1; ///< rows of each range
  std::size_t width = 1; ///< values of each range
  /// Range after range. They are texts or integers.
  std::vector<value> values{};
};

/// The jobs of partition keys, oldest first. Each range has three values: the
/// group, the key, and the id after which it begins.
/// @param filter a further condition, which no index serves.
run_query partition_runs(const dialect& sql, const table& jobs,
                         std::string columns, std::size_t limit,
                         std::string_view filter = {});

/// The condition that one of a few ranges has a row. It refers to the
/// arguments.
sql::fragment any_run(const table& jobs, const run_query& query);

/// The rows of a range come in its order.
expected<std::vector<row>> select_runs(const executor& tables,
                                       const run_query& query);

/// The same by `executor::read`.
expected<void> read_runs_later(const executor& tables, const run_query& query,
                               const row_reader& on_row);

} // namespace inbox::store
