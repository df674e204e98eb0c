#pragma once

#include "inbox/store/executor.hpp"
#include "inbox/values/actor_activity.hpp"

namespace inbox {

/// The sum of what the queue's processes have reported, with each hanging
/// message checked against its actor. Empty if the user cannot read heartbeats.
[[nodiscard]] expected<actor_activity>
read_actor_activity(const store::executor& tables);

} // namespace inbox
