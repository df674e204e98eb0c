#pragma once

#include "inbox/store/executor.hpp"

namespace inbox::store {

/// What a queue's jobs show of the code that handles them.
struct used_features {
  bool workflows = false; ///< or parents, or children
  bool mailboxes = false;
  bool actors = false;
};

/// Judges by these jobs. If the user cannot read their records, the form of a
/// key counts as the sign of an actor. A query that fails finds nothing.
used_features find_used_features(const executor& tables,
                                 std::span<const value> ids);

} // namespace inbox::store
