#pragma once

#include <optional>

#include "workspace.hpp"

namespace inboxctl {

/// Tells of another queue of the configuration that has rows where this one has
/// its dead letters: "the rows of b", "the dead letters of b". No row says
/// which queue it came from.
std::optional<std::string> others_among_dead(const inbox::configuration& config,
                                             const inbox::subscription& queue);

/// Refuses, by `errc::declaration`, a change of all dead letters that would
/// meet such rows, too.
inbox::expected<void> check_dead_are_own(const inbox::configuration& config,
                                         const inbox::subscription& queue);

/// Declares the flag by which somebody means them, too.
void add_with_others(CLI::App& to, bool& with_others);

} // namespace inboxctl
