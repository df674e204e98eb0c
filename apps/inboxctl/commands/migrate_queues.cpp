#include "commands/migrate_queues.hpp"

#include "commands/relay_checks.hpp"

namespace inboxctl {

inbox::expected<std::vector<added_index>>
migrate_queues(const inbox::configuration& config,
               const inbox::database& database, const reporter& tell) {
  std::vector<inbox::detail::migrated_queue> all;
  if (config.standard) // stands for the queues that are not declared
    all.push_back({.queue = config.standard->queue});
  for (const auto& one : config.queues)
    all.push_back({.queue = one.queue});
  for (const auto& one : config.outboxes)
    all.push_back({.queue = with_relay_order(one, tell), .is_outbox = true});
  return inbox::detail::migrate_queues(all, database, tell.sink());
}

} // namespace inboxctl
