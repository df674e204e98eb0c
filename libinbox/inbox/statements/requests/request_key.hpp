#pragma once

// How long request keys last, and those that a front node supplies.

#include <cstdint>
#include <string>
#include <string_view>

#include "inbox/values/error.hpp"
#include "inbox/values/time.hpp"

namespace inbox {

/// How long a request key gets the same reply.
inline constexpr duration reply_window = 24h;

/// A front node repeats a request for at most this long.
inline constexpr duration longest_node_timeout = 5min;
/// A request with a node's key is accepted for this long after its first send.
inline constexpr duration node_key_lifetime = longest_node_timeout + 1min;
/// Its reply lasts longer, so that every accepted repeat finds it.
inline constexpr duration node_reply_window = 10min;

inline constexpr std::string_view node_key_prefix = "inbox-node-";

/// The key for a front node's request that has none. Keys sort by their time.
/// @param now by a server's clock.
std::string node_key(time_point now, std::string_view unique_part);
bool is_node_key(std::string_view request_key) noexcept;

/// `node_reply_window` for a node's key, and otherwise `reply_window`.
duration window_of_key(std::string_view request_key) noexcept;

/// Refuses a node's key whose reply may be gone, as after a server was frozen.
/// Call it after the reply was looked up, or while the receiver is locked.
expected<void> check_key_age(std::string_view request_key,
                             time_point now = host_now());

} // namespace inbox
