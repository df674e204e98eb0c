#include "inbox/rabbitmq/connection.hpp"

#include <array>

#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include "inbox/rabbitmq/new_socket.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::rabbitmq {

namespace {

void set_option(int socket, int level, int name, int value) {
  ::setsockopt(socket, level, name, &value, sizeof value);
}

void tune_socket(int socket) {
  set_option(socket, SOL_SOCKET, SO_KEEPALIVE, 1);
  set_option(socket, IPPROTO_TCP, TCP_KEEPIDLE, 30);
  set_option(socket, IPPROTO_TCP, TCP_KEEPINTVL, 10);
  set_option(socket, IPPROTO_TCP, TCP_KEEPCNT, 3);
  // Linux doubles this size, and reports a socket as writable when a third of
  // it is free. That leaves room for `room_bytes` and one message's headers.
  set_option(socket, SOL_SOCKET, SO_SNDBUF, 1024 * 1024);
}

amqp_table_entry_t capability(std::string_view name) {
  amqp_table_entry_t entry{};
  entry.key = bytes_of(name);
  entry.value.kind = AMQP_FIELD_KIND_BOOLEAN;
  entry.value.value.boolean = 1;
  return entry;
}

errc code_of_reply(int reply_code) {
  switch (reply_code) {
    case AMQP_ACCESS_REFUSED:
    case AMQP_NOT_ALLOWED: return errc::login_refused;
    case AMQP_NOT_FOUND: return errc::no_route;
    default: return errc::connect;
  }
}

template <class Close>
std::unexpected<failure> closed_by_broker(const amqp_method_t& method) {
  const auto& close = *static_cast<const Close*>(method.decoded);
  return std::unexpected{failure{
    code_of_reply(close.reply_code),
    "RabbitMQ reported: " + to_printable(text_of(close.reply_text), 300)}
                           .with_native(std::to_string(close.reply_code))};
}

} // namespace

connection::~connection() {
  if (can_close_politely_ && wait_for_room(time_limit::after(0s))) {
    // The reply shows that unacknowledged messages are back in their queue.
    set_rpc_timeout(1s);
    amqp_connection_close(state_, AMQP_REPLY_SUCCESS);
  }
  interrupt(); // TLS would otherwise wait to send its closing alert.
  amqp_destroy_connection(state_);
  if (socket_ >= 0)
    ::close(socket_);
}

expected<void> connection::open(const address& broker,
                                const time_limit& limit) {
  return open_socket(broker, limit)
    .and_then([&] { return log_in(broker, limit); })
    .and_then([&] {
      can_close_politely_ = true;
      return call(limit,
                  [](auto state) { amqp_channel_open(state, the_channel); });
    });
}

expected<void> connection::open_socket(const address& broker,
                                       const time_limit& limit) {
  const auto socket = new_socket(state_, broker);
  if (!socket)
    return std::unexpected{socket.error()};
  auto timeout = to_timeval(limit.left());
  const int status = amqp_socket_open_noblock(*socket, broker.host.c_str(),
                                              broker.port, &timeout);
  if (status != AMQP_STATUS_OK)
    return refuse(errc::connect, "cannot connect to " + broker.description()
                                   + ": " + amqp_error_string2(status));
  socket_ = ::fcntl(amqp_get_sockfd(state_), F_DUPFD_CLOEXEC, 0);
  if (socket_ < 0)
    return refuse(errc::connect, "no file descriptor is left for RabbitMQ");
  tune_socket(socket_);
  return {};
}

expected<void> connection::log_in(const address& broker,
                                  const time_limit& limit) {
  const std::stop_callback on_stop{limit.stop, [this] { interrupt(); }};
  std::array capabilities{capability("connection.blocked"),
                          capability("consumer_cancel_notify")};
  amqp_table_entry_t entry{};
  entry.key = bytes_of("capabilities");
  entry.value.kind = AMQP_FIELD_KIND_TABLE;
  entry.value.value.table = {.num_entries = capabilities.size(),
                             .entries = capabilities.data()};
  const amqp_table_t properties{.num_entries = 1, .entries = &entry};
  // A time-out of zero would mean none.
  auto timeout = to_timeval(std::max<duration>(limit.left(), 1ms));
  amqp_set_handshake_timeout(state_, &timeout);
  return outcome_of(amqp_login_with_properties(
    state_, broker.vhost.c_str(), the_channel, AMQP_DEFAULT_FRAME_SIZE,
    broker.heartbeat_seconds, &properties, AMQP_SASL_METHOD_PLAIN,
    broker.user.c_str(), broker.password.c_str()));
}

expected<std::optional<amqp_frame_t>>
connection::next_frame(const time_limit& limit) {
  amqp_maybe_release_buffers(state_);
  amqp_frame_t frame{};
  int status = AMQP_STATUS_OK;
  do {
    auto timeout = to_timeval(limit.slice());
    status = amqp_simple_wait_frame_noblock(state_, &frame, &timeout);
  } while (status == AMQP_STATUS_TIMEOUT && !limit.is_over());
  if (status == AMQP_STATUS_TIMEOUT)
    return std::nullopt;
  auto outcome = outcome_of(status);
  if (outcome && frame.frame_type == AMQP_FRAME_METHOD)
    outcome = check_for_close(frame.payload.method);
  return outcome.transform([&] { return std::optional{frame}; });
}

expected<void> connection::wait_for_room(const time_limit& limit) {
  pollfd watched{.fd = socket_, .events = POLLOUT, .revents = 0};
  do {
    const auto slice = std::chrono::ceil<std::chrono::milliseconds>(
      limit.slice());
    if (::poll(&watched, 1, static_cast<int>(slice.count())) > 0)
      return {};
  } while (!limit.is_over());
  can_close_politely_ = false;
  return refuse(errc::connect, "RabbitMQ has stopped reading; check it for a "
                               "memory or disk alarm");
}

expected<void> connection::outcome_of(int status) {
  if (status == AMQP_STATUS_OK)
    return {};
  can_close_politely_ = false;
  return refuse(errc::connect,
                std::string{"the connection to RabbitMQ failed: "}
                  + amqp_error_string2(status));
}

expected<void> connection::outcome_of(const amqp_rpc_reply_t& reply) {
  if (reply.reply_type == AMQP_RESPONSE_SERVER_EXCEPTION)
    return check_for_close(reply.reply);
  if (reply.reply_type == AMQP_RESPONSE_NORMAL)
    return {};
  return outcome_of(reply.library_error != 0 ? reply.library_error
                                             : AMQP_STATUS_UNEXPECTED_STATE);
}

expected<void> connection::check_for_close(const amqp_method_t& method) {
  if (method.id == AMQP_CHANNEL_CLOSE_METHOD)
    return closed_by_broker<amqp_channel_close_t>(method);
  if (method.id != AMQP_CONNECTION_CLOSE_METHOD)
    return {};
  can_close_politely_ = false;
  return closed_by_broker<amqp_connection_close_t>(method);
}

void connection::cork(bool on) const {
  set_option(socket_, IPPROTO_TCP, TCP_CORK, on ? 1 : 0);
}

void connection::set_rpc_timeout(duration timeout) {
  auto value = to_timeval(timeout);
  amqp_set_rpc_timeout(state_, &value);
}

void connection::interrupt() const {
  if (socket_ >= 0)
    ::shutdown(socket_, SHUT_RDWR);
}

} // namespace inbox::rabbitmq
