#pragma once

#include <cstddef>

#include "inbox/redis/link.hpp"

namespace inbox::redis {

/// Refuses a Pub/Sub message that would make the server disconnect its
/// subscribers, who would not receive it.
/// @param limit `broker_settings::max_message_bytes`. With 0, the server is
///        asked for its limit if the message exceeds the default one.
/// @returns `errc::too_large`, or why the connection has failed.
expected<void> check_message_size(link& server, std::size_t size,
                                  std::size_t limit, instant until);

} // namespace inbox::redis
