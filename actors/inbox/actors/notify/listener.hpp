#pragma once

#include <atomic>
#include <stop_token>

#include <caf/actor.hpp>

#include "inbox/actors/notify/queue_watch.hpp"
#include "inbox/actors/notify/wake_list.hpp"
#include "inbox/actors/runtime/supervision.hpp"
#include "inbox/actors/sessions/session.hpp"
#include "inbox/store/notify/own_notifications.hpp"
#include "inbox/values/log.hpp"

namespace inbox::actors {

struct listener_settings {
  shared_database database; ///< one that listens
  wake_list channels;       ///< of the queues, in their order
  std::vector<waker> queues;
  std::shared_ptr<store::own_notifications> own
    = std::make_shared<store::own_notifications>();
  log_sink log;
  failure_sink on_death;
  /// Without a word for so long, the server is asked whether it is there.
  duration quiet = 10s;
};

/// Hears of new rows on a connection of its own and wakes their queues. Opens
/// the connection again when it is lost, and wakes every queue once then, since
/// what was announced meanwhile is gone. It closes the connection while the
/// work lacks one; see `store::server_room`. Owned by the service, on its
/// thread.
class listener {
public:
  /// Starts listening, on a thread of its own; waits for nothing.
  listener(caf::actor_system& sys, listener_settings settings);
  /// Ends the connection, also in the middle of a call, and waits for that.
  ~listener();
  listener(const listener&) = delete;
  listener& operator=(const listener&) = delete;

  /// Any thread.
  bool is_connected() const noexcept { return line_->connected; }

  /// What the actor shares with whoever ends it.
  struct line {
    std::stop_source cut; ///< After a request, nothing may be opened any more.
    std::atomic<bool> connected{false};
    live_count live;
  };

private:
  std::shared_ptr<line> line_ = std::make_shared<line>();
  log_sink log_;
  caf::actor actor_;
};

} // namespace inbox::actors
