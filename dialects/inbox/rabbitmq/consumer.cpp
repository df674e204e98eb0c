#include "inbox/rabbitmq/consumer.hpp"

#include "inbox/rabbitmq/properties.hpp"
#include "inbox/transport/detail/batch_bytes.hpp"
#include "inbox/transport/detail/message_ids.hpp"
#include "inbox/values/waits/pass_time.hpp"

namespace inbox::rabbitmq {

expected<void> consumer::open(const address& broker, const std::string& queue,
                              std::size_t batch_size, const time_limit& limit) {
  queue_ = queue;
  batch_size_ = static_cast<std::uint16_t>(
    std::clamp<std::size_t>(batch_size, 1, 32'000));
  return connection_.open(broker, limit)
    .and_then([&] { return subscribe(limit); })
    .transform([this] {
      if (const auto seconds = amqp_get_heartbeat(connection_.handle());
          seconds > 0)
        heartbeats_ = std::jthread{
          [this, seconds](const std::stop_token& stop) {
            send_heartbeats(stop, seconds * 500ms);
          }};
    });
}

expected<std::vector<outgoing>> consumer::receive(std::size_t most,
                                                  const time_limit& limit) {
  constexpr duration linger = 1ms; // the wait for one more message
  const std::lock_guard lock{mutex_};
  while (arrived_.size() < most && arrived_bytes_ < detail::max_batch_bytes) {
    const auto has_frame = read_frame(
      arrived_.empty() ? limit
                       : time_limit::after(std::min(linger, limit.left())));
    if (!has_frame)
      return std::unexpected{has_frame.error()};
    if (!*has_frame)
      break;
  }
  std::vector<outgoing> batch;
  for (; !arrived_.empty() && batch.size() < most; arrived_.pop_front()) {
    auto& next = arrived_.front();
    arrived_bytes_ -= detail::message_bytes(next.message);
    batch_tag_ = next.tag;
    batch.push_back(std::move(next.message));
  }
  return batch;
}

/// @returns false if the limit has ended first.
expected<bool> consumer::read_frame(const time_limit& limit) {
  const auto frame = connection_.next_frame(limit);
  if (!frame || !*frame)
    return frame.transform([](const auto&) { return false; });
  if (method_in<amqp_basic_cancel_t>(**frame, AMQP_BASIC_CANCEL_METHOD))
    return refuse(errc::no_route, "RabbitMQ ended the subscription; the "
                                  "queue was deleted or its node is down");
  if (method_in<amqp_basic_qos_ok_t>(**frame, AMQP_BASIC_QOS_OK_METHOD))
    --awaited_replies_;
  if (!completes_message(**frame))
    return true;
  // Software that copies headers gives the new message an id of its own.
  auto id = detail::take_header_id(arriving_);
  if (arriving_.message_id.empty())
    arriving_.message_id = std::move(id);
  arrived_bytes_ += detail::message_bytes(arriving_);
  arrived_.push_back({.message = std::move(arriving_), .tag = arriving_tag_});
  return true;
}

/// A call of rabbitmq-c would buffer every delivery that precedes the reply.
/// This stops waiting at a full batch, and leaves the rest with the broker.
expected<void> consumer::round_trip(const time_limit& limit) {
  amqp_basic_qos_t request{
    .prefetch_size = 0, .prefetch_count = prefetch_, .global = 0};
  ++awaited_replies_;
  auto has_frame = send(AMQP_BASIC_QOS_METHOD, &request).transform([] {
    return true;
  });
  while (has_frame == true && awaited_replies_ > 0
         && arrived_bytes_ < detail::max_batch_bytes)
    has_frame = read_frame(limit);
  if (has_frame == false)
    return connection_.outcome_of(AMQP_STATUS_TIMEOUT);
  return has_frame.transform([](bool) {});
}

expected<void> consumer::send(amqp_method_number_t method, void* fields) {
  return connection_.outcome_of(
    amqp_send_method(connection_.handle(), the_channel, method, fields));
}

/// An ack has no reply. The reply to a later method shows that it arrived.
expected<void> consumer::acknowledge(const time_limit& limit) {
  const auto tag = std::exchange(batch_tag_, 0);
  if (tag == 0)
    return {};
  const std::lock_guard lock{mutex_};
  amqp_maybe_release_buffers(connection_.handle());
  const bool widens = prefetch_ < batch_size_ && !is_redelivery_;
  return (widens ? widen(limit) : expected<void>{})
    .and_then([&] {
      return connection_.outcome_of(
        amqp_basic_ack(connection_.handle(), the_channel, tag, /*multiple=*/1));
    })
    .and_then([&] { return round_trip(limit); });
}

/// A new prefetch applies only to a new subscription. The old one ends last,
/// since an auto-delete queue would end with it.
expected<void> consumer::widen(const time_limit& limit) {
  const auto narrow = tag_;
  prefetch_ = batch_size_;
  return subscribe(limit).and_then([&] {
    amqp_basic_cancel_t request{.consumer_tag = bytes_of(narrow), .nowait = 1};
    return send(AMQP_BASIC_CANCEL_METHOD, &request);
  });
}

expected<void> consumer::ping(const time_limit& limit) {
  const std::lock_guard lock{mutex_};
  return round_trip(limit);
}

expected<void> consumer::subscribe(const time_limit& limit) {
  const auto consume = [this](auto state) {
    if (const auto* reply = amqp_basic_consume(
          state, the_channel, bytes_of(queue_), amqp_empty_bytes, 0,
          /*no_ack=*/0, 0, amqp_empty_table))
      tag_ = text_of(reply->consumer_tag);
  };
  return set_prefetch(limit).and_then(
    [&] { return connection_.call(limit, consume); });
}

expected<void> consumer::set_prefetch(const time_limit& limit) {
  return connection_.call(limit, [this](auto state) {
    amqp_basic_qos(state, the_channel, 0, prefetch_, /*global=*/0);
  });
}

bool consumer::completes_message(const amqp_frame_t& frame) {
  if (auto* deliver = method_in<amqp_basic_deliver_t>(
        frame, AMQP_BASIC_DELIVER_METHOD)) {
    arriving_ = {.name = queue_};
    arriving_tag_ = deliver->delivery_tag;
    is_redelivery_ = deliver->redelivered != 0;
    if (const auto key = text_of(deliver->routing_key); key != queue_)
      arriving_.headers.emplace("x-routing-key", key);
    return false;
  }
  if (auto* properties = properties_in(frame)) {
    read_properties(*properties, arriving_);
    arriving_size_ = frame.payload.properties.body_size;
  } else if (frame.frame_type == AMQP_FRAME_BODY) {
    arriving_.payload += text_of(frame.payload.body_fragment);
  } else {
    return false;
  }
  return arriving_.payload.size() == arriving_size_;
}

/// The next call reports an error of the connection.
void consumer::send_heartbeats(const std::stop_token& stop, duration interval) {
  amqp_frame_t frame{};
  frame.frame_type = AMQP_FRAME_HEARTBEAT;
  while (pass_time(interval, stop))
    if (const std::lock_guard lock{mutex_};
        connection_.wait_for_room(time_limit::after(0s)))
      amqp_send_frame(connection_.handle(), &frame);
}

} // namespace inbox::rabbitmq
