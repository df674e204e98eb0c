#pragma once

#include "inbox/statements/statement_set.hpp"

namespace inbox {

/// Whether a queue's claims take rows in id order and hold them by row locks,
/// and no setting forbids taking a later row before an earlier one.
inline bool has_resumable_claims(const statement_set& queue) {
  const auto& jobs = queue.description();
  const auto& settings = queue.of().settings;
  const bool is_custom = queue.claims_counted()
                         || queue.query_of<ids_query>(event::claim) != nullptr;
  return jobs.kind() == form::row_lock && !jobs.has(column_role::retry_after)
         && !jobs.has(column_role::priority) && !jobs.is_fifo()
         && !settings.ordered_by_key && !settings.workers_by_key && !is_custom;
}

} // namespace inbox
