#pragma once

#include <string_view>

#include "inbox/transport/settings.hpp"
#include "inbox/transport/sink.hpp"
#include "inbox/transport/source.hpp"

/// Sinks and sources for NATS JetStream.
namespace inbox::nats {

/// Publishes each message to the subject of its name, and confirms it once a
/// stream has stored it. It creates no stream.
/// @param url `nats://user:password@host:4222,host2`, or `natss://` to require
///        TLS. A user without a password is a token. The options are `ca_file`,
///        `cert_file`, `key_file` and `credentials_file`.
/// @returns `errc::invalid_setting` for an invalid URL.
expected<shared_sink> make_sink(std::string_view url,
                                const sink_settings& settings = {});

/// Reads the subject `settings.topic`, which may have wildcards, through the
/// durable pull consumer `GROUP_TOPIC`. It creates the consumer if necessary.
/// @returns `errc::invalid_setting` for an invalid URL, subject or group.
expected<shared_source> make_source(std::string_view url,
                                    const source_settings& settings);

} // namespace inbox::nats
