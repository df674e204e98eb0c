#pragma once

#include <optional>

#include "workspace.hpp"

namespace inboxctl {

/// `inbox::others_among_dead`, of all queues of the configuration.
std::optional<std::string> others_among_dead(const inbox::configuration& config,
                                             const inbox::subscription& queue);

/// Refuses a change of all dead letters that would meet such rows, too.
inbox::expected<void> check_dead_are_own(const inbox::configuration& config,
                                         const inbox::subscription& queue);

/// Declares the flag by which somebody means them, too.
void add_with_others(CLI::App& to, bool& with_others);

} // namespace inboxctl
