#pragma once

#include <optional>
#include <span>
#include <string>

#include "inbox/table/subscription.hpp"

namespace inbox {

/// Tells of another queue among `all` that has rows where this one has its dead
/// letters: "the rows of b", "the dead letters of b". No row says which queue
/// it came from.
std::optional<std::string> others_among_dead(const subscription& queue,
                                             std::span<const subscription> all);

/// Refuses, by `errc::declaration`, a change of all dead letters that would
/// meet such rows, too.
/// @param way_out what somebody does who means them, as "add --with-others".
expected<void> check_dead_are_own(const subscription& queue,
                                  std::span<const subscription> all,
                                  std::string_view way_out);

} // namespace inbox
