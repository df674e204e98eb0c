#pragma once

#include <span>
#include <stop_token>

#include "inbox/nats/connection.hpp"
#include "inbox/transport/streaming_sink.hpp"

namespace inbox::nats {

/// Reads the reply to a published message.
/// @returns nothing for the reply of an ordinary subscriber.
std::optional<send_result> read_acknowledgement(std::string_view reply);

/// Publishes one batch at a time on its own connection. It sends the whole
/// batch, each message with its position in the reply subject, and then reads
/// the streams' acknowledgements. `js_PublishMsgAsync` uses the same protocol,
/// but its wait can neither be stopped nor notice a lost connection.
class batch_publisher {
public:
  expected<void> open(const address& target, duration timeout);

  std::vector<send_result>
  send(std::span<const outgoing> batch, const std::stop_token& stop,
       const streaming_sink::result_callback& on_result);

  /// False once a reply was missed: it could be taken for the next batch's.
  bool is_open() const { return !missed_reply_ && server_.is_open(); }

private:
  struct progress;

  send_result publish(const outgoing& message, std::size_t position);
  /// @returns why replies are missing, if some are.
  std::string collect(progress& batch, const std::stop_token& stop);
  void fail_denied_subject(progress& batch);

  connection server_;
  bool missed_reply_ = false;
};

} // namespace inbox::nats
