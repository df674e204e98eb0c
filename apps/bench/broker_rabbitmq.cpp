#include <set>

#if __has_include(<rabbitmq-c/amqp.h>)
#include <rabbitmq-c/amqp.h>
#include <rabbitmq-c/tcp_socket.h>
#else
#include <amqp.h>
#include <amqp_tcp_socket.h>
#endif

#include "broker_client.hpp"
#include "jobs.hpp"

namespace bench {

namespace {

constexpr amqp_channel_t amqp_channel = 1;

auto amqp_failure(const std::string& step) {
  return inbox::refuse(inbox::errc::connection_lost,
                       "RabbitMQ: " + step + " failed");
}

/// Publishes persistent, mandatory messages to a durable queue.
class rabbitmq_client final : public broker_client {
public:
  inbox::expected<void> open(std::string url) {
    amqp_connection_info server{};
    auto* socket = amqp_tcp_socket_new(link_.get());
    if (amqp_parse_url(url.data(), &server) != AMQP_STATUS_OK
        || amqp_socket_open(socket, server.host, server.port) != AMQP_STATUS_OK)
      return amqp_failure("connecting");
    const auto login = amqp_login(
      link_.get(), server.vhost, 0, AMQP_DEFAULT_FRAME_SIZE, 0,
      AMQP_SASL_METHOD_PLAIN, server.user, server.password);
    if (login.reply_type != AMQP_RESPONSE_NORMAL
        || amqp_channel_open(link_.get(), amqp_channel) == nullptr
        || amqp_confirm_select(link_.get(), amqp_channel) == nullptr)
      return amqp_failure("logging in");
    return {};
  }

  inbox::expected<void> publish(std::span<const raw_message> batch) override {
    amqp_basic_properties_t properties{};
    properties._flags = AMQP_BASIC_DELIVERY_MODE_FLAG
                        | AMQP_BASIC_MESSAGE_ID_FLAG;
    properties.delivery_mode = AMQP_DELIVERY_PERSISTENT;
    for (const auto& message : batch) {
      properties.message_id = amqp_cstring_bytes(message.id.c_str());
      body_ = message.payload;
      if (amqp_basic_publish(link_.get(), amqp_channel, amqp_empty_bytes,
                             amqp_cstring_bytes(topic_.c_str()), 1, 0,
                             &properties,
                             {.len = body_.size(), .bytes = body_.data()})
          != AMQP_STATUS_OK)
        return amqp_failure("publishing");
      unconfirmed_.insert(++last_tag_);
    }
    return await_confirms();
  }

  inbox::expected<void> purge() override {
    if (amqp_queue_purge(link_.get(), amqp_channel,
                         amqp_cstring_bytes(topic_.c_str()))
        == nullptr)
      return amqp_failure("purging the queue");
    return {};
  }

private:
  inbox::expected<void> await_confirms() {
    while (!unconfirmed_.empty()) {
      amqp_frame_t frame{};
      if (amqp_simple_wait_frame(link_.get(), &frame) != AMQP_STATUS_OK
          || frame.frame_type != AMQP_FRAME_METHOD
          || frame.payload.method.id != AMQP_BASIC_ACK_METHOD)
        return amqp_failure("a confirmation");
      const auto* ack = static_cast<amqp_basic_ack_t*>(
        frame.payload.method.decoded);
      if (ack->multiple != 0)
        unconfirmed_.erase(unconfirmed_.begin(),
                           unconfirmed_.upper_bound(ack->delivery_tag));
      unconfirmed_.erase(ack->delivery_tag);
    }
    amqp_maybe_release_buffers(link_.get());
    return {};
  }

  std::unique_ptr<amqp_connection_state_t_, int (*)(amqp_connection_state_t)>
    link_{amqp_new_connection(), amqp_destroy_connection};
  std::string topic_{group_name};
  std::string body_;
  std::uint64_t last_tag_ = 0;
  std::set<std::uint64_t> unconfirmed_;
};

} // namespace

opened_client open_rabbitmq(const std::string& url) {
  auto client = std::make_unique<rabbitmq_client>();
  if (auto opened = client->open(url); !opened)
    return std::unexpected(opened.error());
  return client;
}

} // namespace bench
