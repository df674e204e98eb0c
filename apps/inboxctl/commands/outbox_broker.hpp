#pragma once

#include "inbox/transport/sink.hpp"

#include "workspace.hpp"

namespace inboxctl {

/// The sink that an outbox's `url` names. It has not connected yet.
/// @returns an error that names the section, and not the URL.
inbox::expected<inbox::shared_sink>
make_outbox_sink(const inbox::record_settings& outbox);

/// Connects to an outbox's broker and looks for its topic. Sends nothing.
inbox::finding check_outbox_broker(const inbox::record_settings& outbox);

} // namespace inboxctl
