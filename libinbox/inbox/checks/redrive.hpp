#pragma once

#include <optional>
#include <string>
#include <vector>

#include "inbox/values/value.hpp"

namespace inbox {

/// Which dead letters go back into a queue.
struct redrive_options {
  std::vector<value> ids{};        ///< all of them when this is empty
  std::optional<std::string> to{}; ///< a group instead of the queue's own
  /// All of them, although other queues of the service have rows or dead
  /// letters in the same place.
  bool with_others = false;
  /// Also redrives the jobs' dead children and theirs, and accepts those that
  /// have succeeded since. It needs `ids`, and an `admin`.
  bool children = false;
  /// Forgets this step of each workflow, and the steps, sleeps and children
  /// after it. Signals and messages that came stay, unless it names a rejected
  /// one. It needs `ids`, and an `admin`.
  std::optional<std::string> from_step{};
  /// Sets the message that each workflow received last aside, and forgets the
  /// steps after it. It needs `ids`, and an `admin`.
  bool skip_message = false;
  /// A search has found the ids. Messages whose senders were told of their
  /// failure then stay dead, as they do without ids.
  bool are_matches = false;
};

} // namespace inbox
