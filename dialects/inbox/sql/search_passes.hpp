#pragma once

#include "inbox/sql/inspect.hpp"
#include "inbox/statements/search_query.hpp"

namespace inbox::sql {

/// A part of a queue that one index can read in order.
struct search_pass {
  table_name from;
  /// The WHERE clause. It should have only conditions that an index serves,
  /// because the scan's LIMIT bounds the time only then.
  std::vector<fragment> scope;
  std::vector<fragment> filters{}; ///< Evaluated for each job that is scanned.
  std::vector<const table_column*> sort_keys; ///< Never NULL; the id is last.
  bool descending = false;
  /// Leads the ORDER BY, and has one value in the scope.
  const table_column* group = nullptr;
  fragment is_dead{};                 ///< Empty if the pass has no dead letter.
  const table_column* time = nullptr; ///< What a period is compared with.
};

/// The passes that together read each job of that state once.
std::vector<search_pass> search_passes(const inspection& queue,
                                       std::optional<job_state> state,
                                       const search_query& query);

} // namespace inbox::sql
