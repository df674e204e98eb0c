#pragma once

#include "inbox/actors/caf.hpp"
#include "inbox/settings/section.hpp"

namespace inbox::detail {

/// A group of CAF's options, as the readers of settings take it.
settings::node option_group(const caf::actor_system_config& config,
                            const std::string& name);

} // namespace inbox::detail
