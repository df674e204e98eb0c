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
};

} // namespace inbox
