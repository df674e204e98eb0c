#include "inbox/rabbitmq/confirm_channel.hpp"

#include "inbox/rabbitmq/properties.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::rabbitmq {

expected<void> confirm_channel::open(const address& broker,
                                     const time_limit& limit) {
  exchange_ = broker.exchange;
  return connection_.open(broker, limit).and_then([&] {
    return connection_.call(
      limit, [](auto state) { amqp_confirm_select(state, the_channel); });
  });
}

confirm_channel::progress confirm_channel::publish(
  std::span<const outgoing> batch, std::span<send_result> results,
  const time_limit& limit, const pending_confirms::callback& on_confirm) {
  // Messages would pile up in the socket, and all arrive when the alarm ends.
  if (blocked_reason_)
    return {.outcome = stalled()};
  progress done;
  room_ = 0;
  pending_.report_to(on_confirm);
  connection_.cork(true);
  for (; done.outcome && done.handled < batch.size(); ++done.handled)
    done.outcome = publish_one(batch[done.handled], results[done.handled],
                               limit);
  if (done.outcome)
    done.outcome = await_confirms(limit);
  connection_.cork(false);
  if (!done.outcome) {
    done.has_culprit = pending_.abandon(done.outcome.error());
    broken_ = broken_ || !blocked_reason_;
  }
  pending_.report_to(nullptr);
  return done;
}

/// An oversized message closes the channel, and the confirms of the messages
/// around it are lost. So a payload of an untried size is sent alone.
expected<void> confirm_channel::publish_one(const outgoing& message,
                                            send_result& result,
                                            const time_limit& limit) {
  const auto frame_max = amqp_get_frame_max(connection_.handle());
  if (auto why = rejection_of(message, frame_max); !why.empty()) {
    result = {.status = send_status::rejected, .reason = std::move(why)};
    return {};
  }
  const auto size = message.payload.size();
  const bool alone = size
                     > std::max(largest_confirmed_, connection::room_bytes);
  if (auto flushed = alone ? await_confirms(limit) : expected<void>{};
      !flushed) {
    result = {.status = send_status::unavailable,
              .reason = flushed.error().message()};
    return flushed;
  }
  pending_.add(message, result);
  auto outcome = write(message, limit);
  broken_ = !outcome;
  if (!outcome || !alone)
    return outcome;
  return await_confirms(limit).transform([&] {
    largest_confirmed_ = size;
    connection_.cork(true);
  });
}

/// Writes frame by frame, because `amqp_basic_publish` could block for ever.
expected<void> confirm_channel::write(const outgoing& message,
                                      const time_limit& limit) {
  auto* state = connection_.handle();
  const auto send = [&](amqp_frame_t frame, std::size_t bytes) {
    frame.channel = the_channel;
    return reserve(bytes, limit).and_then([&] {
      return connection_.outcome_of(amqp_send_frame(state, &frame));
    });
  };
  amqp_basic_publish_t method{};
  method.exchange = bytes_of(exchange_);
  method.routing_key = bytes_of(message.name);
  method.mandatory = 1;
  amqp_frame_t frame{};
  frame.frame_type = AMQP_FRAME_METHOD;
  frame.payload.method = {.id = AMQP_BASIC_PUBLISH_METHOD, .decoded = &method};
  auto outcome = send(frame, 32 + exchange_.size() + message.name.size());

  std::string check;
  auto properties = properties_of(message, check, header_entries_);
  frame.frame_type = AMQP_FRAME_HEADER;
  frame.payload.properties = {.class_id = AMQP_BASIC_CLASS,
                              .body_size = message.payload.size(),
                              .decoded = &properties,
                              .raw = {}};
  if (outcome)
    outcome = send(frame, header_frame_bytes(message));

  constexpr int framing = 8;
  const auto step = std::min<std::size_t>(connection::room_bytes,
                                          amqp_get_frame_max(state) - framing);
  const std::string_view body = message.payload;
  frame.frame_type = AMQP_FRAME_BODY;
  for (std::size_t at = 0; outcome && at < body.size(); at += step) {
    frame.payload.body_fragment = bytes_of(body.substr(at, step));
    outcome = send(frame, frame.payload.body_fragment.len);
  }
  return outcome;
}

expected<void> confirm_channel::reserve(std::size_t bytes,
                                        const time_limit& limit) {
  if (bytes > room_) {
    if (auto waited = connection_.wait_for_room(limit); !waited)
      return waited;
    room_ = connection::room_bytes;
  }
  room_ -= std::min(bytes, room_);
  return {};
}

expected<void> confirm_channel::await_confirms(const time_limit& limit) {
  connection_.cork(false);
  while (!pending_.empty()) {
    const auto frame = connection_.next_frame(limit);
    if (!frame) {
      broken_ = true;
      return std::unexpected{frame.error()};
    }
    if (!*frame)
      return stalled();
    on_frame(**frame);
  }
  return {};
}

bool confirm_channel::is_open() {
  while (!broken_) {
    const auto frame = connection_.next_frame(time_limit::after(0s));
    broken_ = !frame;
    if (!frame || !*frame)
      break;
    on_frame(**frame);
  }
  return !broken_;
}

void confirm_channel::on_frame(const amqp_frame_t& frame) {
  if (auto* ack = method_in<amqp_basic_ack_t>(frame, AMQP_BASIC_ACK_METHOD))
    pending_.on_confirm(ack->delivery_tag, ack->multiple != 0, true);
  if (auto* nack = method_in<amqp_basic_nack_t>(frame, AMQP_BASIC_NACK_METHOD))
    pending_.on_confirm(nack->delivery_tag, nack->multiple != 0, false);
  if (auto* returned = method_in<amqp_basic_return_t>(frame,
                                                      AMQP_BASIC_RETURN_METHOD))
    returned_key_ = text_of(returned->routing_key);
  if (auto* properties = properties_in(frame)) {
    const bool has_id = (properties->_flags & AMQP_BASIC_MESSAGE_ID_FLAG) != 0;
    pending_.on_return(returned_key_,
                       has_id ? text_of(properties->message_id) : "");
  }
  if (auto* blocked = method_in<amqp_connection_blocked_t>(
        frame, AMQP_CONNECTION_BLOCKED_METHOD))
    blocked_reason_ = to_printable(text_of(blocked->reason), 255);
  if (frame.frame_type == AMQP_FRAME_METHOD
      && frame.payload.method.id == AMQP_CONNECTION_UNBLOCKED_METHOD)
    blocked_reason_.reset();
}

std::unexpected<failure> confirm_channel::stalled() const {
  return refuse(errc::connect,
                blocked_reason_
                  ? "RabbitMQ has blocked publishers: " + *blocked_reason_
                  : "RabbitMQ did not confirm the message in time");
}

} // namespace inbox::rabbitmq
