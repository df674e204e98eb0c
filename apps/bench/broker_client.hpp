#pragma once

#include <memory>
#include <span>
#include <string>

#include "inbox/values/error.hpp"

namespace bench {

/// What a raw loop publishes of a record.
struct raw_message {
  std::string id;
  std::string_view payload;
};

/// A connection through a broker's own client library, to the topic
/// `group_name`. Used by one thread.
class broker_client {
public:
  virtual ~broker_client() = default;

  /// Sends all messages, and then waits until the broker has confirmed each.
  virtual inbox::expected<void> publish(std::span<const raw_message> batch) = 0;

  /// Deletes the topic's messages, so that they do not slow the next round.
  virtual inbox::expected<void> purge() = 0;
};

using opened_client = inbox::expected<std::unique_ptr<broker_client>>;

// Each exists where its transport is built. The URL has no TLS and no options.
opened_client open_redis(const std::string& url);
opened_client open_nats(const std::string& url);
opened_client open_rabbitmq(const std::string& url);

} // namespace bench
