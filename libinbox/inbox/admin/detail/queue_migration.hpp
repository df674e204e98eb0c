#pragma once

#include "inbox/statements/driver.hpp"
#include "inbox/values/log.hpp"

namespace inbox::detail {

struct migrated_queue {
  subscription queue;
  bool is_outbox = false;
};

/// An index that a migration has built.
struct added_index {
  std::string table;
  std::string name; ///< empty for the index for fair turns and limits
};

/// Checks the table of each queue and outbox, and adds the indexes and shared
/// tables that it lacks. A missing table does not stop the others.
/// @returns the first error.
expected<std::vector<added_index>>
migrate_queues(std::span<const migrated_queue> queues,
               const inbox::database& database, const log_sink& log);

/// The SQL that creates the table of ingested ids beside the queue's table.
std::string ingest_ddl(const dialect& sql, const subscription& queue);

} // namespace inbox::detail
