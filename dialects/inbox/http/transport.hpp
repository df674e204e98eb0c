#pragma once

#include <string_view>

#include "inbox/transport/settings.hpp"
#include "inbox/transport/sink.hpp"

namespace inbox::http {

/// The header that carries a message's name in a webhook.
inline constexpr std::string_view topic_header = "x-message-topic";

/// A sink that posts each message to one URL, signed as Standard Webhooks
/// specifies. Only a 2xx status confirms a message. It does no I/O yet.
/// @param url as for `client::make`.
/// @returns `errc::invalid_setting` for an invalid URL or secret.
expected<shared_sink> make_sink(std::string_view url,
                                const sink_settings& settings = {});

} // namespace inbox::http
