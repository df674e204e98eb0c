#pragma once

#include <string>
#include <vector>

#include "inbox/rabbitmq/wire.hpp"
#include "inbox/values/outgoing.hpp"

namespace inbox::rabbitmq {

/// About as many bytes as the message's header frame needs, and never fewer.
std::size_t header_frame_bytes(const outgoing& message);

/// Why RabbitMQ will never accept the message; empty if it may.
std::string rejection_of(const outgoing& message, std::size_t frame_max);

/// The id for the `message_id` property, which holds only 255 bytes.
std::string_view id_property_of(const outgoing& message);

/// The properties point into `message`, `check` and `entries`.
amqp_basic_properties_t properties_of(const outgoing& message,
                                      std::string& check,
                                      std::vector<amqp_table_entry_t>& entries);

/// Sets a received message's headers and key, and the id of its properties.
void read_properties(const amqp_basic_properties_t& properties, outgoing& into);

} // namespace inbox::rabbitmq
