#pragma once

#include "inbox/admin/detail/queue_migration.hpp"

#include "workspace.hpp"

namespace inboxctl {

using inbox::detail::added_index;

/// Completes the tables of each configured queue and outbox.
inbox::expected<std::vector<added_index>>
migrate_queues(const inbox::configuration& config,
               const inbox::database& database, const reporter& tell);

} // namespace inboxctl
