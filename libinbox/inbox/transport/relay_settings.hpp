#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "inbox/values/time.hpp"

namespace inbox {

/// The batches that a relay has in flight to a sink, by default.
inline constexpr std::uint32_t default_sink_workers = 4;

/// How a relay sends the records of an outbox. Plain data.
struct relay_settings {
  /// Batches in flight at once. By default 4 to a sink, and otherwise 1.
  std::optional<std::uint32_t> workers{};
  std::uint32_t batch = 100; ///< the most messages in one batch
  /// Messages with the same key are sent one at a time and oldest first, by all
  /// relays together. It is on by default if the table has a partition key, and
  /// is the standard outbox or is relayed to a sink.
  std::optional<bool> ordered{};
  /// The topic, in which "{name}" stands for the message's name. By default
  /// "{name}", and for Debezium's table "outbox.event.{name}".
  std::string topic{};
  /// Names the sender. It is part of derived message ids, and the source of
  /// CloudEvents. All relays of a table need the same value.
  std::string source{};
  /// Adds CloudEvents headers with this prefix; see `cloudevents_prefix_for`.
  std::string cloudevents_prefix{};
  /// Debezium's table: the header that carries the column `type`, if any.
  std::string type_header{};
  /// See `subscription_settings::poll_interval`.
  std::optional<duration> poll_interval{};
  /// How long the records of a relay that crashed wait; 30 s by default. The
  /// table needs a `locked_until` column.
  std::optional<duration> lease{};
};

/// The topic for a message's name; see `relay_settings::topic`.
std::string topic_for(std::string pattern, std::string_view name);

/// The prefix of CloudEvents headers in the binding of a broker's protocol.
/// Redis has no binding, and gets Kafka's prefix.
std::string cloudevents_prefix_for(std::string_view url);

} // namespace inbox
