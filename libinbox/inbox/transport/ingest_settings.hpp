#pragma once

#include <chrono>
#include <cstdint>
#include <string>

#include "inbox/values/time.hpp"

namespace inbox {

/// The header that tells a handler from which topic its job was copied.
inline constexpr std::string_view message_topic_header = "x-message-topic";

/// The largest `ingest_settings::batch`.
inline constexpr std::uint32_t max_ingest_batch = 1000;

/// How messages are copied from a broker into a queue.
struct ingest_settings {
  /// For logs and metrics; the queue's name by default.
  std::string name{};
  /// Messages that share a transaction and an acknowledgement, at most.
  std::uint32_t batch = 100;
  /// How long message ids are remembered. A duplicate that arrives later than
  /// this becomes a second job.
  duration keep_ids = std::chrono::days{7};
  /// Log and drop a message that the table refuses, such as binary data for a
  /// text column. By default it stays in the broker, and copying waits.
  bool skip_rejected = false;
  /// The header that holds a message's id, where a message has it: "id" for
  /// Debezium's events.
  std::string id_header{};
};

} // namespace inbox
