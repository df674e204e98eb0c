#include "inbox/kafka/client.hpp"

#include <algorithm>
#include <array>
#include <future>
#include <thread>

#include "inbox/values/utf8.hpp"

namespace inbox::kafka {

namespace {

/// How long the brokers may take to reconnect before an outage is reported.
constexpr duration reconnect_grace = 2s;

/// How long the end of a consumer is awaited.
constexpr duration longest_destroy = 3s;

/// Asks for the metadata of one topic or, without one, of those in use.
/// @returns nothing if no broker replies, and else the topic's error code.
std::optional<rd_kafka_resp_err_t>
request_metadata(rd_kafka_t* handle, const std::string* name, int timeout_ms) {
  const owned<rd_kafka_topic_t, rd_kafka_topic_destroy> topic{
    name ? rd_kafka_topic_new(handle, name->c_str(), nullptr) : nullptr};
  const rd_kafka_metadata_t* reply = nullptr;
  if (rd_kafka_metadata(handle, 0, topic.get(), &reply, timeout_ms)
      != RD_KAFKA_RESP_ERR_NO_ERROR)
    return std::nullopt;
  const owned<const rd_kafka_metadata_t, rd_kafka_metadata_destroy> owner{
    reply};
  return name && reply->topic_cnt > 0 ? reply->topics[0].err
                                      : RD_KAFKA_RESP_ERR_NO_ERROR;
}

errc errc_of(rd_kafka_resp_err_t code) {
  switch (code) {
    case RD_KAFKA_RESP_ERR__AUTHENTICATION:
    case RD_KAFKA_RESP_ERR_SASL_AUTHENTICATION_FAILED:
    case RD_KAFKA_RESP_ERR_CLUSTER_AUTHORIZATION_FAILED:
    case RD_KAFKA_RESP_ERR_GROUP_AUTHORIZATION_FAILED:
    case RD_KAFKA_RESP_ERR_TOPIC_AUTHORIZATION_FAILED:
      return errc::login_refused;
    case RD_KAFKA_RESP_ERR__UNKNOWN_TOPIC:
    case RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART: return errc::no_route;
    default: return errc::connect;
  }
}

} // namespace

int milliseconds_until(instant deadline, duration most) {
  const auto left = std::clamp<instant::duration>(
    deadline - instant::clock::now(), 0s, most);
  return static_cast<int>(
    std::chrono::ceil<std::chrono::milliseconds>(left).count());
}

int poll_slice(instant deadline) {
  return milliseconds_until(deadline, 100ms);
}

failure failure_of(rd_kafka_resp_err_t code, std::string_view text) {
  return {errc_of(code), "Kafka: " + to_printable(text, 400)};
}

expected<void> outcome_of(rd_kafka_resp_err_t code) {
  if (code == RD_KAFKA_RESP_ERR_NO_ERROR)
    return {};
  return std::unexpected{failure_of(code, rd_kafka_err2str(code))};
}

expected<void> client::open(rd_kafka_type_t type, conf_ptr conf) {
  rd_kafka_conf_set_opaque(conf.get(), this);
  rd_kafka_conf_set_error_cb(conf.get(), on_error);
  std::array<char, 512> error{};
  auto* given = conf.release(); // The handle owns it, if there is one.
  handle_.reset(rd_kafka_new(type, given, error.data(), error.size()));
  if (handle_)
    return {};
  conf.reset(given);
  return refuse(errc::connect, "cannot create a Kafka client: "
                                 + to_printable(error.data(), 400));
}

expected<void> client::check_health(instant deadline) {
  std::array<char, 512> text{};
  const auto fatal = rd_kafka_fatal_error(handle(), text.data(), text.size());
  if (fatal != RD_KAFKA_RESP_ERR_NO_ERROR)
    return std::unexpected{failure_of(fatal, text.data())};
  // The report may be old, or about only one address of a host.
  if (all_brokers_down_
      && !request_metadata(handle(), nullptr,
                           milliseconds_until(deadline, reconnect_grace)))
    return std::unexpected{unreachable()};
  if (all_brokers_down_)
    all_brokers_down_ = login_refused_ = false;
  return {};
}

expected<void> client::check(const configuration& cluster,
                             std::span<const std::string> topics,
                             duration timeout) {
  const auto deadline = instant::clock::now() + timeout;
  client probe;
  auto outcome = cluster.make_conf({})
                   .and_then([&](conf_ptr conf) {
                     rd_kafka_conf_set(conf.get(), "allow.auto.create.topics",
                                       "false", nullptr, 0);
                     return probe.open(RD_KAFKA_PRODUCER, std::move(conf));
                   })
                   .and_then(
                     [&] { return probe.await_metadata(nullptr, deadline); });
  for (const auto& topic : topics)
    if (outcome)
      outcome = probe.await_metadata(&topic, deadline);
  return outcome;
}

expected<void> client::await_metadata(const std::string* topic,
                                      instant deadline,
                                      const std::stop_token& stop) {
  if (topic && !is_topic_name(*topic))
    return refuse(errc::no_route, std::string{topic_name_rule});
  do {
    const auto code = request_metadata(
      handle(), topic, milliseconds_until(deadline, reconnect_grace));
    if (code == RD_KAFKA_RESP_ERR_NO_ERROR)
      return {};
    if (code)
      return std::unexpected{
        failure_of(*code, "topic " + *topic + ": " + rd_kafka_err2str(*code))};
    rd_kafka_poll(handle(), 0);
  } while (!all_brokers_down_ && !stop.stop_requested()
           && instant::clock::now() < deadline);
  return std::unexpected{unreachable()};
}

failure client::unreachable() const {
  return {login_refused_ ? errc::login_refused : errc::connect,
          "cannot connect to Kafka: "
            + (last_error_.empty() ? "no broker replied" : last_error_)};
}

void client::on_error(rd_kafka_t*, int code, const char* text, void* self) {
  auto& owner = *static_cast<client*>(self);
  if (code == RD_KAFKA_RESP_ERR__ALL_BROKERS_DOWN) {
    owner.all_brokers_down_ = true;
  } else if (code == RD_KAFKA_RESP_ERR__AUTHENTICATION
             || !owner.login_refused_) {
    owner.login_refused_ = code == RD_KAFKA_RESP_ERR__AUTHENTICATION;
    owner.last_error_ = to_printable(text, 400);
    if (owner.login_refused_ && rd_kafka_version() < 0x02060100
        && owner.last_error_.find("SCRAM") != std::string::npos)
      owner.last_error_ += std::string{"; SCRAM with Kafka 4 needs librdkafka "
                                       "2.6.1 or later, and this is "}
                           + rd_kafka_version_str();
  }
}

/// Without the flag, destroying a consumer waits for brokers that may be down.
/// Before librdkafka 2.1 it never returns after the consumer's topic was
/// deleted, so it gets a thread that can be left behind. No callback runs from
/// then on.
void client::destroy(rd_kafka_t* handle) {
  const auto destroy_now = [handle] {
    rd_kafka_destroy_flags(handle, RD_KAFKA_DESTROY_F_NO_CONSUMER_CLOSE);
  };
  if (rd_kafka_type(handle) == RD_KAFKA_PRODUCER)
    return destroy_now();
  std::packaged_task<void()> task{destroy_now};
  const auto done = task.get_future();
  try {
    std::thread worker{std::move(task)};
    const auto status = done.wait_for(longest_destroy);
    status == std::future_status::ready ? worker.join() : worker.detach();
  } catch (const std::system_error&) { // no thread is left
    destroy_now();
  }
}

} // namespace inbox::kafka
