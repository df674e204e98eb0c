#pragma once

// The messages of the result watcher. CAF 1.x needs their definitions where it
// learns of them.

#include <variant>

#include "inbox/actors/client/result_waits.hpp"
#include "inbox/actors/runtime/call_later.hpp"

namespace inbox::actors {

using reply_waits = polled_waits<for_replies>;

struct add_wait {
  using local = void;
  std::shared_ptr<const subscription> queue;
  std::variant<result_wait, reply_wait> wait;
};

/// What a read has found for some waits. Only the actor touches those.
template <class Waits>
struct read_for {
  std::shared_ptr<Waits> waits;
  expected<typename Waits::results> found;
};

struct waits_read {
  using local = void;
  std::variant<read_for<result_waits>, read_for<reply_waits>> read;
};

/// A service of this process has ended a job.
struct job_ended {
  using local = void;
  std::shared_ptr<result_waits> waits;
  value id;
};

struct forget_waits {
  using local = void;
  const void* owner = nullptr;
};

} // namespace inbox::actors
