#pragma once

#include "workspace.hpp"

namespace inboxctl {

/// Whether the configuration names a broker, a program or a route for it.
bool has_destination(const workspace& work, const inbox::record_settings& of);

/// Whether `relay` can send the records of an outbox, as far as that is known
/// without its database.
/// @returns the first refusal; `errc::handler_failed` for a missing program.
inbox::expected<void> check_outbox(const workspace& work,
                                   const inbox::record_settings& of,
                                   const reporter& tell);

/// The outbox's records with the order that its relay keeps, which decides what
/// indexes they need.
inbox::subscription with_relay_order(const inbox::record_settings& of,
                                     const reporter& tell);

} // namespace inboxctl
