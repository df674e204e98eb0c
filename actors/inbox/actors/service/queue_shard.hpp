#pragma once

#include "inbox/actors/control/control_actor.hpp"
#include "inbox/actors/notify/ended_jobs.hpp"
#include "inbox/actors/queue/queue_runtime.hpp"
#include "inbox/actors/service/part.hpp"
#include "inbox/actors/sessions/shard_pools.hpp"
#include "inbox/store/notify/notifier.hpp"

namespace inbox::actors {

/// Whether `listen_notify`, if it is set, can serve these queues. No I/O.
expected<void> check_channels(const pool& source,
                              const std::vector<shared_statements>& statements);

/// The queues that use one of the `shard_pools`, and so share commits and
/// polls. It connects them to what wakes or pauses them: jobs that this process
/// adds, a broker's messages, lookouts, the listener and the control actor.
class queue_shard {
public:
  /// @param context outlives this.
  queue_shard(const service_context& context, inbox::pool source,
              shard_pools::shared_pool connections)
    : pool{std::move(connections)},
      context_{context},
      source_{std::move(source)} {}

  /// Call before the queues begin, so that a paused one claims nothing.
  /// Unless `was_reachable`, it returns at once, and pauses the queues until
  /// their control table has been read.
  /// @returns why the broker's messages cannot be received.
  expected<void> attach();

  /// Lets the idle queues of each table share their polls.
  void start_lookouts();

  /// Without `listen_notify`, it listens only for the queues that poll
  /// adaptively, and logs nothing.
  void listen(const store::notifier& sender);

  void stop();

  [[nodiscard]] bool is_ready() const {
    return !queues.empty() && pool->counters().open > 0
           && std::ranges::none_of(queues, &queue_runtime::is_failing);
  }

  // Thread-safe.

  /// Returns once the queues obey what their control tables say now.
  void refresh_controls() const;
  bool is_listening() const;

  shard_pools::shared_pool pool;
  shared_session shared_commits; ///< null where the database has none
  std::vector<const queue_runtime*> queues;
  bool was_reachable = true; ///< at the start

private:
  void wake_on_added_jobs();
  void serve_local_callers(const queue_runtime& running);
  void start_control();
  expected<void> subscribe_to_broker();
  void start_lookout(std::vector<polled_queue> polled);

  const service_context& context_;
  inbox::pool source_;
  guarded_handle<control_actor> control_;
  std::vector<lookout> lookouts_;
  /// To signals of this process, and to a broker.
  std::vector<std::shared_ptr<void>> subscriptions_;
  mutable std::mutex mutex_; ///< guards the listener
  std::unique_ptr<listener> listener_;
};

} // namespace inbox::actors
