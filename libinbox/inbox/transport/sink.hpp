#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <stop_token>
#include <string>
#include <vector>

#include "inbox/values/error.hpp"
#include "inbox/values/outgoing.hpp"

namespace inbox {

/// What became of one message that was given to a sink.
enum class send_status : std::uint8_t {
  confirmed,   ///< The broker has stored it, and said so.
  unavailable, ///< The broker takes no messages now. It costs no attempt.
  retry_later, ///< This message or its topic failed; others may succeed.
  rejected,    ///< This message will never be accepted, such as a huge one.
  unknown,     ///< No answer came. It is sent again under the same id.
};

/// A sink's answer for one message.
struct send_result {
  send_status status = send_status::unknown; ///< what became of it
  std::string reason{};   ///< why it was not confirmed; never a credential
  duration retry_after{}; ///< the shortest wait that the broker asked for
  /// The broker refused the login. A series of these fails the liveness check.
  bool is_login_refused = false;
};

/// Sends batches of messages to a broker. Derive from it to add a transport.
///
/// Several threads call `send` at once, each with a batch of its own. A sink
/// connects when it is first used and again after a lost connection. It does
/// not retry, wait between attempts or log outages: its caller does.
class sink {
public:
  virtual ~sink() = default;

  /// Sends the messages in this order and waits for the broker's answers, no
  /// longer than the sink's time-out. A message's `name` is its topic.
  /// @param stop asks the call to return soon.
  /// @returns a result for each message, at the same position.
  virtual std::vector<send_result>
  send(std::span<const outgoing> batch, const std::stop_token& stop) = 0;

  /// Connects and logs in, and sends nothing.
  /// @param topics checked for a stream or a queue, where the broker can tell.
  /// @returns `errc::connect`, `errc::login_refused` or `errc::no_route`.
  virtual expected<void>
  check([[maybe_unused]] std::span<const std::string> topics) {
    return {};
  }

  /// The broker's settings that can drop confirmed messages of these topics, a
  /// sentence each, as far as the broker reveals them.
  virtual std::vector<std::string>
  find_risks([[maybe_unused]] std::span<const std::string> topics) {
    return {};
  }

  /// The time-out of `send`. A relay keeps so few messages in flight that the
  /// destination answers well within it. With zero it sends whole batches.
  virtual duration timeout() const { return {}; }

  /// For logs: "nats at broker:4222". Never a credential.
  virtual std::string description() const = 0;
};

/// A sink that several outboxes may use.
using shared_sink = std::shared_ptr<sink>;

} // namespace inbox
