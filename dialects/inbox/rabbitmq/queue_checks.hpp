#pragma once

#include <string_view>

#include "inbox/rabbitmq/connection.hpp"

namespace inbox::rabbitmq {

/// @returns `errc::no_route` if the queue does not exist.
inline expected<void> find_queue(connection& open, std::string_view name,
                                 const time_limit& limit) {
  if (name.empty() || name.size() > max_short_string)
    return refuse(errc::no_route, "a queue's name must have 1 to 255 bytes");
  return open.call(limit, [name](auto state) {
    amqp_queue_declare(state, the_channel, bytes_of(name), /*passive=*/1, 0, 0,
                       0, amqp_empty_table);
  });
}

/// @returns `errc::no_route` if the exchange does not exist.
inline expected<void> find_exchange(connection& open, std::string_view name,
                                    const time_limit& limit) {
  return open.call(limit, [name](auto state) {
    amqp_exchange_declare(state, the_channel, bytes_of(name),
                          bytes_of("direct"), /*passive=*/1, 0, 0, 0,
                          amqp_empty_table);
  });
}

} // namespace inbox::rabbitmq
