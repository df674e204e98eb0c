#pragma once

#include <map>

#include "inbox/actors/delivery_log.hpp"
#include "inbox/actors/workers/workers.hpp"

namespace inbox::actors {

/// Handlers that run past their queue's time-out: asks them to end, and tells
/// of each once, and of a queue whose workers are all stuck. Kept by the
/// supervisor alone.
class call_timeouts {
public:
  call_timeouts(duration limit, delivery_log& log,
                std::shared_ptr<queue_counters> counters)
    : limit_{limit}, log_{log}, counters_{std::move(counters)} {}

  /// Calls have begun. @returns when to `look`; nothing when that is known, or
  /// there is no time-out.
  std::optional<duration> watch();

  /// @returns when to look again.
  std::optional<duration> look(workers& all, instant now);

  /// A call has ended.
  void on_end(delivery_number d);

  /// The calls are left to themselves.
  void forget();

private:
  void count();

  duration limit_;
  delivery_log& log_;
  std::shared_ptr<queue_counters> counters_;
  std::map<delivery_number, shared_delivery> overdue_; ///< still running
  bool watching_ = false;     ///< `look` will be called
  bool stands_still_ = false; ///< every worker has such a call
};

} // namespace inbox::actors
