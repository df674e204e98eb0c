#pragma once

#include <list>

#include "inbox/actors/control/control_actor.hpp"
#include "inbox/actors/notify/ended_jobs.hpp"
#include "inbox/actors/queue/queue_runtime.hpp"
#include "inbox/actors/service/part.hpp"
#include "inbox/store/notify/notifier.hpp"

namespace inbox::actors {

/// Whether `listen_notify`, if it is set, can serve these queues. No I/O.
expected<void> check_channels(const pool& source,
                              const std::vector<shared_statements>& statements);

/// Connects running queues to what wakes or pauses them: jobs that this process
/// adds, a broker's messages, lookouts, the listener and the control actor.
class queue_wakeups {
public:
  using queues = std::vector<const queue_runtime*>;

  /// @param context outlives this.
  queue_wakeups(const service_context& context, pool source)
    : context_{context}, pool_{std::move(source)} {}

  /// Call before the queues begin, so that a paused one claims nothing.
  /// @param is_reachable false returns at once, and pauses the queues until
  ///        their control table has been read.
  /// @returns why the broker's messages cannot be received.
  expected<void> attach(const queues& running, const session_pool& connections,
                        bool is_reachable);

  /// Lets the idle queues of each table share their polls.
  void start_lookouts(const queues& running, const session_pool& connections);

  /// Without `listen_notify`, it listens only for the queues that poll
  /// adaptively, and logs nothing.
  void listen(const queues& running, const store::notifier& sender);

  void stop();

  // Thread-safe.

  /// Returns once the queues obey what their control tables say now.
  void refresh_controls() const;
  bool is_listening() const;

private:
  void wake_on_added_jobs(const queues& running);
  void serve_local_callers(const queue_runtime& running);
  void start_control(const queues& running, const session_pool& connections,
                     bool is_reachable);
  expected<void> subscribe_to_broker(const queues& running);
  void start_lookout(std::vector<polled_queue> polled,
                     const session_pool& connections);

  const service_context& context_;
  pool pool_;
  guarded_handle<control_actor> control_;
  std::list<guarded_handle<lookout>> lookouts_;
  std::list<local_server> served_workflows_;
  std::shared_ptr<void> subscription_; ///< to a broker
  mutable std::mutex mutex_;           ///< guards the listener
  std::unique_ptr<listener> listener_;
};

} // namespace inbox::actors
