#include <algorithm>

#include "inbox/redis/stream_check.hpp"
#include "inbox/redis/stream_entry.hpp"
#include "inbox/redis/transport.hpp"
#include "inbox/transport/detail/idle_connections.hpp"

namespace inbox::redis {

namespace {

std::size_t size_with_headers(const outgoing& message) {
  auto size = message.payload.size();
  for (const auto& [name, value] : message.headers)
    size += name.size() + value.size();
  return size;
}

/// An error is an outage unless it is known to be about the message's stream.
send_result result_of_xadd(const expected<reply>& answer) {
  if (answer && (*answer)->type == REDIS_REPLY_STRING)
    return {.status = send_status::confirmed};
  if (answer)
    return {.status = send_status::retry_later,
            .reason = "the stream does not exist, and create_streams is false"};
  const auto& word = answer.error().native();
  const auto status = word.empty() ? send_status::unknown
                      : word == "WRONGTYPE" || word == "NOPERM"
                        ? send_status::retry_later
                        : send_status::unavailable;
  return {.status = status, .reason = answer.error().message()};
}

/// Sends each batch as one pipeline, on a connection that it has to itself.
class stream_sink final : public sink {
public:
  stream_sink(stream_url target, duration timeout)
    : target_{std::move(target)}, timeout_{timeout} {}

  std::vector<send_result> send(std::span<const outgoing> batch,
                                const std::stop_token& stop) override {
    if (batch.empty())
      return {};
    auto borrowed = idle_.borrow(target_.server, deadline(), stop);
    if (!borrowed)
      return std::vector<send_result>(
        batch.size(),
        {.status = send_status::unavailable,
         .reason = borrowed.error().message(),
         .is_login_refused = borrowed.error().code() == errc::login_refused});
    auto& connection = *borrowed;
    connection->stop_on(stop);
    auto results = send_on(*connection, batch);
    // A new connection may reach another server, such as the new primary.
    if (std::ranges::count(results, send_status::unavailable,
                           &send_result::status)
          == 0
        && connection->is_open())
      idle_.put_back(std::move(connection));
    else
      idle_.clear();
    return results;
  }

  expected<void> check(std::span<const std::string> topics) override {
    link connection;
    auto checked = connection.open(target_.server, deadline());
    for (const auto& topic : topics)
      if (checked)
        checked = check_stream(connection, topic, target_.create_streams,
                               deadline());
    return checked;
  }

  duration timeout() const override { return timeout_; }

  std::string description() const override {
    return target_.server.description;
  }

private:
  instant deadline() const {
    return std::chrono::steady_clock::now() + timeout_;
  }

  std::vector<send_result> send_on(link& connection,
                                   std::span<const outgoing> batch) const {
    std::vector<send_result> results(batch.size());
    const auto until = deadline();
    auto intact = connection.send_encoded(pipeline_of(batch, results), until);
    for (auto& result : results) {
      if (result.status == send_status::rejected)
        continue;
      const auto answer = intact.and_then(
        [&] { return connection.receive(until); });
      result = result_of_xadd(answer);
      if (result.status == send_status::unknown)
        intact = std::unexpected(answer.error());
    }
    return results;
  }

  /// Leaves out and rejects the messages that have job options, and those that
  /// are too large, for which the server would close the connection.
  std::string pipeline_of(std::span<const outgoing> batch,
                          std::vector<send_result>& results) const {
    std::string pipeline;
    for (std::size_t i = 0; i < batch.size(); ++i)
      if (batch[i].delay > duration::zero() || batch[i].priority
          || batch[i].unique_key)
        results[i] = {
          .status = send_status::rejected,
          .reason
          = "a stream entry cannot have a delay, priority or unique key"};
      else if (size_with_headers(batch[i]) <= target_.max_message_bytes)
        append_xadd(pipeline, batch[i], target_);
      else
        results[i] = {.status = send_status::rejected,
                      .reason = "the message exceeds max_message_bytes, "
                                + std::to_string(target_.max_message_bytes)};
    return pipeline;
  }

  stream_url target_;
  duration timeout_;
  inbox::detail::idle_connections<link> idle_;
};

} // namespace

expected<shared_sink> make_sink(std::string_view url,
                                const sink_settings& settings) {
  return read_stream_url(url).transform([&](stream_url target) -> shared_sink {
    return std::make_shared<stream_sink>(std::move(target), settings.timeout);
  });
}

} // namespace inbox::redis
