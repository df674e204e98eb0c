#pragma once

#include <memory>

#include "inbox/actors/actor_handler.hpp"
#include "inbox/actors/supervision.hpp"
#include "inbox/actors/workers/async_line.hpp"

namespace inbox::actors {

/// Deliveries to ask the target about.
struct work {
  using local = void;
  std::vector<shared_delivery> jobs;
  async_reply reply;
};

/// The target is to end its work on that delivery early.
struct stop_work {
  using local = void;
  delivery_number delivery = 0;
  stop_reason why = stop_reason::none;
};

/// Workers in front of one actor of the host's, local or remote, that answers
/// a `message` with an `outcome`. Their actor lives in its actor
/// system, since actors ask only within one.
/// @param timeout bound on its silence; zero means none.
std::unique_ptr<worker_line>
make_actor_workers(const actor_handler& target, std::uint32_t count,
                   duration timeout, std::shared_ptr<call_ends> out,
                   const failure_sink& on_death = {});

} // namespace inbox::actors
