#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "inbox/values/time.hpp"

namespace inbox {

/// The header that carries a message's id, on every broker.
inline constexpr std::string_view message_id_header = "x-message-id";

/// The header that carries a message's key on brokers that have no keys.
inline constexpr std::string_view message_key_header = "x-message-key";

/// What a sink needs beside its URL.
struct sink_settings {
  /// The limit for connecting, and for the answers to one batch.
  duration timeout = 15s;
  /// Webhooks: the signing secrets, "whsec_...". Each adds a signature.
  std::vector<std::string> secrets{};
};

/// What a source needs beside its URL.
struct source_settings {
  /// What to read: a Redis stream, a NATS subject, a RabbitMQ queue or a Kafka
  /// topic.
  std::string topic;
  /// The name under which the broker remembers what was acknowledged.
  std::string group = "inbox";
  /// The limit for connecting, and for an acknowledgement.
  duration timeout = 15s;
};

} // namespace inbox
