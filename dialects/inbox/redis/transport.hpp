#pragma once

#include <string_view>

#include "inbox/transport/settings.hpp"
#include "inbox/transport/sink.hpp"
#include "inbox/transport/source.hpp"

namespace inbox::redis {

/// Appends each message to the Redis stream of its name.
/// @param url `redis://user:password@host:6379/database`. The options are
///        `socket`, `create_streams`, `max_length` and `max_message_bytes`.
///        `rediss://` uses TLS, and adds `ca_file`, `cert_file` and `key_file`.
/// @returns `errc::invalid_setting` for an invalid URL, and for `rediss://` if
///          the library was built with a hiredis that has no TLS.
expected<shared_sink> make_sink(std::string_view url,
                                const sink_settings& settings = {});

/// Reads the stream `settings.topic` through the consumer group
/// `settings.group`. A missing group is created at the start of the stream.
/// @returns as `make_sink`.
expected<shared_source> make_source(std::string_view url,
                                    const source_settings& settings);

} // namespace inbox::redis
