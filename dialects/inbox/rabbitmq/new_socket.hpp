#pragma once

#include "inbox/rabbitmq/address.hpp"
#include "inbox/rabbitmq/client_library.hpp"

namespace inbox::rabbitmq {

/// Gives `state` an unconnected TCP or TLS socket, which `state` owns. A TLS
/// socket verifies the broker's certificate and host name.
expected<amqp_socket_t*> new_socket(amqp_connection_state_t state,
                                    const address& broker);

} // namespace inbox::rabbitmq
