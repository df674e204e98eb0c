#pragma once

#include <librdkafka/rdkafka.h>

#include "inbox/transport/sink.hpp"

namespace inbox::kafka {

/// Why Kafka will never accept the message; empty if it may.
std::string rejection_of(const outgoing& message);

/// Copies a message into the producer's queue. `opaque` comes back in its
/// delivery report.
rd_kafka_resp_err_t enqueue(rd_kafka_t* producer, const outgoing& message,
                            void* opaque);

/// The result that a delivery report stands for.
send_result result_of(rd_kafka_resp_err_t code, rd_kafka_msg_status_t status);

/// A consumed record. Without an id header, its id is its position.
outgoing message_of(const rd_kafka_message_t& record);

} // namespace inbox::kafka
