#include "inbox/rabbitmq/consumer.hpp"
#include "inbox/rabbitmq/queue_checks.hpp"
#include "inbox/rabbitmq/transport.hpp"

namespace inbox::rabbitmq {

namespace {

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
    if (batch && !batch->empty())
      batch = review(std::move(*batch));
    if (!batch)
      consumer_.reset();
    return batch;
  }

  bool holds_batch() override {
    if (consumer_ && !consumer_->ping(time_limit::after(settings_.timeout)))
      consumer_.reset();
    return consumer_ != nullptr;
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

  std::vector<log_entry> take_notices() override {
    return std::exchange(notices_, {});
  }

  std::string description() const override { return broker_.description(); }

private:
  /// AMQP reveals a queue's type only in the headers of its deliveries.
  expected<std::vector<outgoing>> review(std::vector<outgoing> batch) {
    const auto& headers = batch.front().headers;
    if (!is_stream_ && headers.contains("x-stream-offset"))
      is_stream_ = refuses_get();
    if (is_stream_ == true)
      return stream_error();
    const auto count = headers.find("x-delivery-count");
    if (count != headers.end() && count->second != "0"
        && !std::exchange(has_warned_, true))
      notices_.push_back(
        {.level = log_level::warning,
         .text
         = "RabbitMQ has delivered a message again, and drops it at the "
           "queue's delivery limit, by default 20 from version 4 on; give the "
           "queue a dead letter exchange, or x-delivery-limit = -1",
         .fields = {{"deliveries", count->second}}});
    return batch;
  }

  /// A message that was forwarded from a stream may still have its header.
  /// @returns nothing if the broker cannot be asked.
  std::optional<bool> refuses_get() const {
    const auto limit = time_limit::after(settings_.timeout);
    connection probe;
    const auto got = probe.open(broker_, limit).and_then([&] {
      return probe.call(limit, [this](auto state) {
        amqp_basic_get(state, the_channel, bytes_of(settings_.topic),
                       /*no_ack=*/0);
      });
    });
    if (!got && got.error().native().empty())
      return std::nullopt;
    return !got && got.error().message().find("stream") != std::string::npos;
  }

  std::unexpected<failure> stream_error() const {
    return refuse(
      errc::no_route,
      "the queue " + settings_.topic
        + " is a stream, which does not remember what was acknowledged; bind a "
          "classic or a quorum queue, and read that");
  }

  expected<void> subscribe(std::size_t batch_size,
                           const std::stop_token& stop) {
    if (is_stream_ == true)
      return stream_error();
    if (consumer_)
      return {};
    has_warned_ = false;
    consumer_ = std::make_unique<consumer>();
    return consumer_->open(broker_, settings_.topic, batch_size,
                           time_limit::after(settings_.timeout, stop));
  }

  address broker_;
  source_settings settings_;
  std::unique_ptr<consumer> consumer_;
  std::optional<bool> is_stream_; ///< nothing until a delivery suggests it
  bool has_warned_ = false;       ///< of redeliveries, on this connection
  std::vector<log_entry> notices_;
};

} // namespace

expected<shared_source> make_source(std::string_view url,
                                    const source_settings& settings) {
  if (settings.topic.empty() || settings.topic.size() > max_short_string)
    return refuse(errc::invalid_setting,
                  "a RabbitMQ source needs a queue name of 1 to 255 bytes");
  return address::parse(url).transform([&](address broker) -> shared_source {
    return std::make_shared<queue_source>(std::move(broker), settings);
  });
}

} // namespace inbox::rabbitmq
