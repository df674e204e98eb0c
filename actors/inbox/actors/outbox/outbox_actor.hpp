#pragma once

#include "inbox/actors/outbox/protocol.hpp"
#include "inbox/actors/runtime/supervision.hpp"

namespace inbox::actors {

struct outbox_actor_settings {
  outbox_settings outbox; ///< its log sink must not block
  session_pool pool;
  /// Runs a step on a thread that may block, and sends its result to the actor.
  /// Called from any thread.
  std::function<void(std::function<resend_step_ended()>)> run_sender;
  std::stop_token stopping; ///< cuts a step short
  /// Deletes what was processed before that time. @returns how many rows.
  std::function<expected<std::uint64_t>(connection&, time_point)> prune;
  failure_sink on_rejection; ///< under `unsent::fail`
};

outbox_actor spawn_outbox(caf::actor_system& system,
                          outbox_actor_settings settings);

} // namespace inbox::actors
