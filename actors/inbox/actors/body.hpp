#pragma once

#include "inbox/actors/ingest/ingest_part.hpp"
#include "inbox/actors/outbox/outbox_part.hpp"
#include "inbox/actors/schedule/scheduler.hpp"
#include "inbox/actors/service.hpp"
#include "inbox/actors/service/heartbeat.hpp"
#include "inbox/actors/service/periodic_part.hpp"
#include "inbox/actors/workers/log_queue.hpp"

namespace inbox {

/// The parts of a service, and the order in which they start and stop.
class service::body {
public:
  body(pool source, service_settings settings);
  ~body() { (void)stop(); } // A destructor cannot report why it had stopped.
  body(const body&) = delete;
  body& operator=(const body&) = delete;

  void use(const std::shared_ptr<actors::outbox_core>& records);
  void at(stage when, std::function<expected<void>()> hook) {
    hooks_.emplace_back(when, std::move(hook));
  }

  expected<void> start();
  /// The first half of `stop`: drains, and waits for the handlers. Idempotent.
  void finish_handlers();
  expected<void> stop();

  // In this order, because each may use those above it until it is destroyed.
  actors::log_queue log;
  actors::private_system system;
  actors::service_context context;
  actors::queue_set queues;
  actors::router router;
  actors::scheduler scheduler;
  actors::periodic_part pruner;
  actors::periodic_part waker;
  actors::ingest_part ingests;
  actors::heartbeat heartbeat;
  std::vector<std::unique_ptr<actors::outbox_part>> outboxes;
  std::vector<std::function<relay_snapshot()>> relay_reports;

private:
  std::vector<actors::service_part*> parts();
  expected<void> start_parts();
  void stop_parts();
  expected<void> check_connection_limit();
  /// @returns the first failure; later hooks are not called.
  expected<void> call_hooks(stage now) const;
  void call_hooks_and_log(stage now) const;

  std::vector<std::pair<stage, std::function<expected<void>()>>> hooks_;
  bool has_started_ = false;
  bool has_drained_ = false;
  bool has_stopped_ = false;
};

} // namespace inbox
