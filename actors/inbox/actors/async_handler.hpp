#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "inbox/actors/remote_workers.hpp"
#include "inbox/delivery/context.hpp"
#include "inbox/delivery/delivery.hpp"

namespace inbox {

/// How one job of an `async_handler` ended.
struct async_answer {
  delivery_number job = 0; ///< `delivery::number` of the job
  handled answer;          ///< its outcome, or why there is none
};

/// Receives the answers for some jobs. It may be called on any thread, does not
/// block, and ignores answers that come after the queue has stopped.
using async_reply
  = std::shared_ptr<const std::function<void(std::vector<async_answer>)>>;

/// A handler that has many jobs in flight without a thread for each, such as
/// one that passes jobs to another process. Its functions are called on any
/// thread and must not block. It enforces the queue's `timeout` itself.
class async_handler {
public:
  virtual ~async_handler() = default;

  /// Takes jobs. Each must be answered once through `reply`, in any order.
  virtual void start(std::vector<shared_delivery> jobs, async_reply reply) = 0;

  /// Asks for a job to end early; it must still be answered. `job` is the
  /// pointer that `start` received, and may have been answered already.
  virtual void stop(const shared_delivery& job, stop_reason why) = 0;
};

/// Wraps a handler for `service::serve`. The queue may have any form, and has
/// up to `workers` jobs in flight.
remote_workers async_workers(std::shared_ptr<async_handler> handler);

} // namespace inbox
