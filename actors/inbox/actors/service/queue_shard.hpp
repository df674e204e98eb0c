#pragma once

#include "inbox/actors/service/queue_wakeups.hpp"
#include "inbox/actors/sessions/shard_pools.hpp"

namespace inbox::actors {

/// The queues that use one of the `shard_pools`, and so share commits and
/// polls.
struct queue_shard {
  queue_shard(const service_context& context, const inbox::pool& source,
              shard_pools::shared_pool connections)
    : pool{std::move(connections)}, wakeups{context, source} {}

  [[nodiscard]] bool is_ready() const {
    return !queues.empty() && pool->counters().open > 0
           && std::ranges::none_of(queues, &queue_runtime::is_failing);
  }

  shard_pools::shared_pool pool;
  shared_session shared_commits; ///< null where the database has none
  queue_wakeups wakeups;
  queue_wakeups::queues queues;
  bool was_reachable = true; ///< at the start
};

} // namespace inbox::actors
