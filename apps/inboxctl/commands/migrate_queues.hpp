#pragma once

#include "workspace.hpp"

namespace inboxctl {

/// An index that a migration has built.
struct added_index {
  std::string table;
  std::string name; ///< empty for the index for fair turns and limits
};

/// Checks the table of each configured queue and outbox, and adds the indexes
/// and shared tables that it lacks. A missing table does not stop the others.
/// @returns the first error.
inbox::expected<std::vector<added_index>>
migrate_queues(const inbox::configuration& config,
               const inbox::database& database, const reporter& tell);

} // namespace inboxctl
