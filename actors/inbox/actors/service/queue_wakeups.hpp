#pragma once

#include <list>

#include "inbox/actors/control/control_actor.hpp"
#include "inbox/actors/ended_jobs.hpp"
#include "inbox/actors/notify/announcer.hpp"
#include "inbox/actors/queue/queue_runtime.hpp"
#include "inbox/actors/service/part.hpp"

namespace inbox::actors {

/// Connects running queues to what wakes or pauses them: jobs that this process
/// adds, a broker's messages, the listener and the control actor.
class queue_wakeups {
public:
  using queues = std::vector<std::unique_ptr<queue_runtime>>;

  /// @param context outlives this.
  queue_wakeups(const service_context& context, pool source)
    : context_{context}, pool_{std::move(source)} {}

  /// Works out the channels to listen on. No I/O.
  expected<void> prepare(const std::vector<shared_statements>& statements);

  /// Null unless the service listens.
  std::shared_ptr<announcer> announcements() const { return announcer_; }

  /// Call before the queues begin, so that a paused one claims nothing.
  /// @returns why the broker's messages cannot be received.
  expected<void> attach(const queues& running, const session_pool& connections);

  /// Starts the listener, or lets idle queues share the control actor's poll.
  void start_polling(const queues& running);

  void stop();

  // Thread-safe.

  /// Returns once the queues obey what their control tables say now.
  void refresh_controls() const;
  bool is_listening() const;

private:
  void wake_on_added_jobs(const queues& running);
  void report_replies(const subscription& queue);
  void start_control(const queues& running, const session_pool& connections);
  expected<void> subscribe_to_broker(const queues& running);
  void listen(const queues& running);

  const service_context& context_;
  pool pool_;
  wake_list channels_;
  std::shared_ptr<announcer> announcer_;
  guarded_handle<control_actor> control_;
  std::vector<post> control_posts_;
  std::list<local_server> served_workflows_;
  std::shared_ptr<void> subscription_; ///< to a broker
  mutable std::mutex mutex_;           ///< guards the listener
  std::unique_ptr<listener> listener_;
};

} // namespace inbox::actors
