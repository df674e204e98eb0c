#include <utility>

#include "inbox/rabbitmq/properties.hpp"
#include "inbox/rabbitmq/queue_checks.hpp"
#include "inbox/rabbitmq/transport.hpp"

namespace inbox::rabbitmq {

namespace {

/// How long a batch waits for one more message.
constexpr duration batch_linger = 1ms;

/// A subscription to a queue, and the message whose frames are arriving.
class consumer {
public:
  expected<void> open(const address& broker, const std::string& queue,
                      std::size_t batch_size, const time_limit& limit) {
    queue_ = queue;
    // One batch only: the client library frees no memory while it has a frame
    // queued, and a second batch would keep frames queued until a backlog ends.
    prefetch_ = static_cast<std::uint16_t>(
      std::clamp<std::size_t>(batch_size, 1, 32'000));
    const auto consume = [&queue](auto state) {
      amqp_basic_consume(state, the_channel, bytes_of(queue), amqp_empty_bytes,
                         0, /*no_ack=*/0, 0, amqp_empty_table);
    };
    return connection_.open(broker, limit)
      .and_then([&] { return set_prefetch(limit); })
      .and_then([&] { return connection_.call(limit, consume); });
  }

  expected<std::vector<outgoing>> receive(std::size_t most, time_limit limit) {
    std::vector<outgoing> batch;
    while (batch.size() < most) {
      const auto frame = connection_.next_frame(limit);
      if (!frame)
        return tl::unexpected{frame.error()};
      if (!*frame)
        break;
      if (method_in<amqp_basic_cancel_t>(**frame, AMQP_BASIC_CANCEL_METHOD))
        return refuse(errc::no_route, "RabbitMQ ended the subscription; the "
                                      "queue was deleted or its node is down");
      if (completes_message(**frame)) {
        batch.push_back(std::move(arriving_));
        batch_tag_ = arriving_tag_;
        limit = time_limit::after(std::min(batch_linger, limit.left()));
      }
    }
    return batch;
  }

  /// An ack has no reply. The reply to a later method shows that it arrived.
  expected<void> acknowledge(const time_limit& limit) {
    const auto tag = std::exchange(batch_tag_, 0);
    if (tag == 0)
      return {};
    amqp_maybe_release_buffers(connection_.handle());
    return connection_
      .outcome_of(
        amqp_basic_ack(connection_.handle(), the_channel, tag, /*multiple=*/1))
      .and_then([&] { return set_prefetch(limit); });
  }

private:
  expected<void> set_prefetch(const time_limit& limit) {
    return connection_.call(limit, [this](auto state) {
      amqp_basic_qos(state, the_channel, 0, prefetch_, /*global=*/0);
    });
  }

  bool completes_message(const amqp_frame_t& frame) {
    if (auto* deliver = method_in<amqp_basic_deliver_t>(
          frame, AMQP_BASIC_DELIVER_METHOD)) {
      arriving_ = {.name = queue_};
      arriving_tag_ = deliver->delivery_tag;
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

  connection connection_;
  std::string queue_;
  std::uint16_t prefetch_ = 0;
  outgoing arriving_;
  std::uint64_t arriving_size_ = 0;
  std::uint64_t arriving_tag_ = 0;
  std::uint64_t batch_tag_ = 0; ///< of the last message returned; 0 if none
};

/// Closes the connection after an error, which requeues what was not acked.
class queue_source final : public source {
public:
  queue_source(address broker, source_settings settings)
    : broker_(std::move(broker)), settings_(std::move(settings)) {}

  expected<std::vector<outgoing>>
  receive(std::size_t limit, duration wait,
          const std::stop_token& stop) override {
    auto batch = subscribe(limit, stop).and_then([&] {
      return consumer_->receive(limit, time_limit::after(wait, stop));
    });
    if (!batch)
      consumer_.reset();
    return batch;
  }

  expected<void> acknowledge() override {
    if (!consumer_)
      return refuse(errc::connect, "not connected to " + description());
    auto outcome = consumer_->acknowledge(time_limit::after(settings_.timeout));
    if (!outcome)
      consumer_.reset();
    return outcome;
  }

  expected<void> check() override {
    const auto limit = time_limit::after(settings_.timeout);
    connection probe;
    return probe.open(broker_, limit).and_then([&] {
      return find_queue(probe, settings_.topic, limit);
    });
  }

  std::string description() const override { return broker_.description(); }

private:
  expected<void> subscribe(std::size_t batch_size,
                           const std::stop_token& stop) {
    if (consumer_)
      return {};
    consumer_ = std::make_unique<consumer>();
    return consumer_->open(broker_, settings_.topic, batch_size,
                           time_limit::after(settings_.timeout, stop));
  }

  address broker_;
  source_settings settings_;
  std::unique_ptr<consumer> consumer_;
};

} // namespace

expected<shared_source> make_source(std::string_view url,
                                    const source_settings& settings) {
  if (settings.topic.empty() || settings.topic.size() > max_short_string)
    return refuse(errc::invalid_setting,
                  "a RabbitMQ source needs a queue name of 1 to 255 bytes");
  return address::parse(url).map([&](address broker) -> shared_source {
    return std::make_shared<queue_source>(std::move(broker), settings);
  });
}

} // namespace inbox::rabbitmq
