#pragma once

#include <memory>
#include <optional>
#include <string>

#include "inbox/rabbitmq/address.hpp"
#include "inbox/rabbitmq/wire.hpp"

namespace inbox::rabbitmq {

/// A connection with one open channel. One thread uses it at a time, and
/// discards it after any error. If the broker closed the channel or the
/// connection, the error's `native` is AMQP's reply code.
class connection {
public:
  connection() = default;
  connection(const connection&) = delete;
  connection& operator=(const connection&) = delete;
  ~connection();

  /// Connects, logs in and opens the channel.
  expected<void> open(const address& broker, const time_limit& limit);

  /// Runs `rpc(handle)`, a call of rabbitmq-c that waits for a reply.
  template <class Rpc>
  expected<void> call(const time_limit& limit, Rpc rpc) {
    const std::stop_callback on_stop{limit.stop, [this] { interrupt(); }};
    set_rpc_timeout(limit.left());
    rpc(state_);
    return outcome_of(amqp_get_rpc_reply(state_));
  }

  /// The next frame, which is valid until the next call. It sends heartbeats
  /// while it waits.
  /// @returns nothing if the limit ends first.
  expected<std::optional<amqp_frame_t>> next_frame(const time_limit& limit);

  /// Waits until `room_bytes` can be written without blocking. rabbitmq-c has
  /// no time-out for writes, and a broker with an alarm stops reading.
  expected<void> wait_for_room(const time_limit& limit);

  /// Converts a status of rabbitmq-c.
  expected<void> outcome_of(int status);

  /// While corked, small writes are collected into full packets.
  void cork(bool on) const;

  amqp_connection_state_t handle() const noexcept { return state_; }

  static constexpr std::size_t room_bytes = std::size_t{32} * 1024;

private:
  expected<void> open_socket(const address& broker, const time_limit& limit);
  expected<void> log_in(const address& broker, const time_limit& limit);
  expected<void> outcome_of(const amqp_rpc_reply_t& reply);
  expected<void> check_for_close(const amqp_method_t& method);
  void set_rpc_timeout(duration timeout);
  void interrupt() const;

  amqp_connection_state_t state_ = amqp_new_connection();
  /// A duplicate, since rabbitmq-c may close its own descriptor at any error.
  int socket_ = -1;
  bool can_close_politely_ = false;
};

} // namespace inbox::rabbitmq
