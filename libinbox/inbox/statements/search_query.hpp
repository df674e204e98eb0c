#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "inbox/table/role.hpp"

namespace inbox {

/// The shape of a search for jobs. A search consists of passes, each of which
/// reads a part of the queue in the order of one index.
///
/// `admin_query::kind::scan_jobs` reads the next `limit` jobs of a pass. Each
/// row has 1 if the job matches and 0 if not, then 1 if it is to be previewed
/// as a dead letter, and then its sort keys, the id last. The statement is
/// empty after the last pass.
///
/// `admin_query::kind::preview_jobs` reads `limit` jobs by id: the columns of a
/// list, then payload, progress, unique key, partition key, creation time and
/// status.
struct search_query {
  /// What a placeholder of the meaning `value` stands for, by its `column`.
  enum argument : std::uint16_t {
    id,
    key,
    error_pattern, ///< For LIKE, with the escape character '!'.
    from,
    until,
    first_sort_key, ///< Of the last job scanned. The other keys follow.
  };

  std::size_t pass = 0;
  bool has_id = false;
  std::vector<column_role> key_roles{}; ///< The columns to compare `key` with.
  bool has_error = false;
  bool has_from = false;
  bool has_until = false;
  bool has_nullable_order = false; ///< The priority or due time may be NULL.
  bool has_binary_payload = false;
  bool only_unfinished = false;
};

} // namespace inbox
