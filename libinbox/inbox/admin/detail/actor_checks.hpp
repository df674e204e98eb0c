#pragma once

#include "inbox/admin/actors.hpp"
#include "inbox/statements/finding.hpp"

namespace inbox::detail {

/// Mail that has been unread for longer is reported.
inline constexpr duration long_unread = std::chrono::minutes{1};

/// Names the actors that hang, fail or lag, each with the command that helps.
/// Those that hang come first, under the check "hanging".
findings check_actors(const std::string& queue, const actor_report& report);

} // namespace inbox::detail
