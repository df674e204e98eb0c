#pragma once

#include <string_view>

#include "inbox/transport/settings.hpp"
#include "inbox/transport/sink.hpp"
#include "inbox/transport/source.hpp"

/// Sends to and reads from RabbitMQ, over rabbitmq-c.
namespace inbox::rabbitmq {

/// A sink that publishes persistent, mandatory messages and waits for their
/// confirms. A message's name is its routing key. It does no I/O yet.
/// @param url `amqp[s]://user:password@host:port/vhost?option=value`. The
///        options are `exchange`, `heartbeat`, `ca_file`, `cert_file` and
///        `key_file`.
/// @returns `errc::invalid_setting` for an invalid URL.
expected<shared_sink> make_sink(std::string_view url,
                                const sink_settings& settings = {});

/// A source that consumes the existing queue `settings.topic`, with manual
/// acknowledgements. RabbitMQ has no groups, so `settings.group` is not used.
/// @returns `errc::invalid_setting` for an invalid URL or queue name.
expected<shared_source> make_source(std::string_view url,
                                    const source_settings& settings);

} // namespace inbox::rabbitmq
