#pragma once

#include <string_view>

#include "inbox/transport/settings.hpp"
#include "inbox/transport/sink.hpp"
#include "inbox/transport/source.hpp"

namespace inbox {

/// The sink that a URL names: `redis://`, `nats://`, `amqp://`, `kafka://`,
/// `http://`, or one of their TLS schemes. It connects when it is first used.
/// @returns `errc::invalid_setting` for an invalid URL, or a transport that was
///          not built.
expected<shared_sink> make_sink(std::string_view url,
                                const sink_settings& settings = {});

/// The source that a URL names; as `make_sink`, but not for `http://`.
expected<shared_source> make_source(std::string_view url,
                                    const source_settings& settings);

} // namespace inbox
