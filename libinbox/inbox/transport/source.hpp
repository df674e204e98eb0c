#pragma once

#include <cstddef>
#include <memory>
#include <stop_token>
#include <string>
#include <vector>

#include "inbox/values/error.hpp"
#include "inbox/values/log.hpp"
#include "inbox/values/outgoing.hpp"

namespace inbox {

/// Reads batches of messages from a broker. Derive from it to add a transport.
///
/// One thread uses it at a time. It connects when it is first used and again
/// after an error. After an error or a restart it returns the messages that
/// were not acknowledged first, in their order.
class source {
public:
  virtual ~source() = default;

  /// Waits at most `wait` for a message, and returns what has arrived by then.
  /// A message's `name` is its topic. Its `message_id` is the sender's or, if
  /// there is none, its position in the broker; it is empty if there is
  /// neither. A batch should end after a few megabytes, whatever its `limit`.
  /// @pre the previous batch was acknowledged, or an error followed it.
  /// @param stop asks the call to return soon.
  virtual expected<std::vector<outgoing>>
  receive(std::size_t limit, duration wait, const std::stop_token& stop) = 0;

  /// Tells the broker that the whole last batch is stored.
  virtual expected<void> acknowledge() = 0;

  /// Asked before a batch is stored again after an error.
  /// @returns false if the broker has taken it back, and will deliver it again.
  virtual bool holds_batch() { return true; }

  /// What calls have found out since this was last called. A warning means that
  /// the broker has dropped messages, or may do so.
  virtual std::vector<log_entry> take_notices() { return {}; }

  /// Connects, logs in and looks for the topic. Consumes nothing.
  /// @returns `errc::connect`, `errc::login_refused` or `errc::no_route`.
  virtual expected<void> check() { return {}; }

  /// For logs: "nats at broker:4222". Never a credential.
  virtual std::string description() const = 0;

  /// Asked after an empty batch. An outage ends only with a successful read.
  /// @returns false while the broker has not answered a read on this
  ///          connection, such as while the source joins its group.
  virtual bool has_read() const { return true; }
};

/// A source, owned by the service that reads it.
using shared_source = std::shared_ptr<source>;

} // namespace inbox
