#pragma once

#include "inbox/postgres/session.hpp"

namespace inbox::postgres {

/// Begins a commit that trips of several queues share, in which none waits for
/// long for what another one needs.
/// @returns what is sent first; nothing when a statement of theirs could not be
///          prepared in time.
std::optional<segment>
begin_shared_commit(session& on, std::span<const trip* const> requests);

} // namespace inbox::postgres
