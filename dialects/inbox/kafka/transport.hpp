#pragma once

#include <string_view>

#include "inbox/transport/settings.hpp"
#include "inbox/transport/sink.hpp"
#include "inbox/transport/source.hpp"

/// Sends to and reads from Kafka, over librdkafka.
namespace inbox::kafka {

/// A sink with an idempotent producer that waits for all in-sync replicas. A
/// key goes to the same partition as with Java's client. It does no I/O yet.
/// @param url `kafka[s]://user:password@host:port,host:port?option=value`. The
///        options are `mechanism`, `ca_file`, `cert_file`, `key_file`, and
///        librdkafka's properties.
/// @returns `errc::invalid_setting` for an invalid URL.
expected<shared_sink> make_sink(std::string_view url,
                                const sink_settings& settings = {});

/// A source that reads `settings.topic` in the consumer group `settings.group`.
/// It commits offsets only in `acknowledge`. A new group starts at the oldest
/// message.
/// @returns `errc::invalid_setting` for an invalid URL, topic or group.
expected<shared_source> make_source(std::string_view url,
                                    const source_settings& settings);

} // namespace inbox::kafka
