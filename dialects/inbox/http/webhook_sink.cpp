#include <algorithm>
#include <mutex>

#include "inbox/http/client.hpp"
#include "inbox/http/request_headers.hpp"
#include "inbox/http/transport.hpp"
#include "inbox/transport/streaming_sink.hpp"
#include "inbox/values/text/letter_case.hpp"

namespace inbox::http {

namespace {

constexpr duration pause_when_gone = 1h;

/// Present when HTTP cannot carry the message's key as it is.
constexpr std::string_view key_encoding_header = "x-message-key-encoding";

request to_request(const outgoing& message) {
  request post{.id = message.message_id,
               .body = message.payload,
               .headers = message.headers};
  const auto set = [&post](std::string_view name, const std::string& value) {
    std::erase_if(post.headers, [name](const auto& header) {
      auto other = in_lower_case(header.first);
      std::ranges::replace(other, '_', '-');
      return other == name;
    });
    if (!value.empty())
      post.headers.emplace(name, value);
  };
  set(topic_header, message.name);
  set(message_id_header, message.message_id);
  if (message.partition_key)
    post.order_key = *message.partition_key;
  const bool is_plain = is_header_value(post.order_key);
  set(message_key_header,
      is_plain ? std::string{post.order_key} : percent_encode(post.order_key));
  set(key_encoding_header, is_plain ? "" : "percent");
  // CloudEvents' HTTP binding tells receivers to percent-decode its headers.
  if (const auto key = post.headers.find("ce-partitionkey");
      key != post.headers.end() && !is_header_value(key->second))
    key->second = percent_encode(key->second);
  return post;
}

send_status status_of(int http_status) {
  if (http_status < 300)
    return send_status::confirmed;
  if (http_status < 400)
    return send_status::unavailable;
  switch (http_status) {
    case 413: // Content Too Large
    case 422: // Unprocessable Content
    case 431: // Request Header Fields Too Large
      return send_status::rejected;
    case 401: // These are about the login, the URL or the server's load.
    case 403:
    case 404:
    case 405:
    case 407:
    case 410:
    case 429:
    case 502:
    case 503:
    case 504: return send_status::unavailable;
    default: return send_status::retry_later;
  }
}

/// The body is left out, because a server may echo credentials in it.
std::string reason_for(int http_status) {
  auto reason = "the endpoint returned HTTP status "
                + std::to_string(http_status);
  if (http_status < 400)
    return reason + "; redirects are not followed, so configure the new URL";
  if (http_status == 410)
    return reason + ": it accepts no more webhooks; configure another URL";
  return reason;
}

send_result to_result(const response& answer) {
  const auto wait = answer.retry_after.value_or(
    answer.status == 410 ? pause_when_gone : duration{});
  switch (answer.state) {
    case request_state::answered: break;
    case request_state::invalid:
      return {.status = send_status::rejected, .reason = answer.error};
    case request_state::unknown:
      return {.status = send_status::unknown, .reason = answer.error};
    case request_state::not_sent:
      return {.status = send_status::unavailable,
              .reason = answer.error,
              .retry_after = wait};
  }
  const auto status = status_of(answer.status);
  if (status == send_status::confirmed)
    return {.status = status};
  return {
    .status = status, .reason = reason_for(answer.status), .retry_after = wait};
}

bool needs_a_table(const outgoing& message) {
  return message.delay > 0s || message.priority || message.unique_key;
}

class webhook_sink final : public streaming_sink {
public:
  webhook_sink(client poster, duration timeout)
    : client_(std::move(poster)), timeout_(timeout) {}

  std::vector<send_result> stream(std::span<const outgoing> batch,
                                  const std::stop_token& stop,
                                  const result_callback& on_result) override {
    if (const auto paused = current_pause())
      return std::vector(batch.size(), *paused);
    std::vector<send_result> results(batch.size());
    std::vector<request> requests;
    std::vector<std::size_t> positions;
    for (std::size_t at = 0; at < batch.size(); ++at) {
      if (needs_a_table(batch[at])) {
        results[at] = {
          .status = send_status::rejected,
          .reason = "a webhook cannot have a delay, priority or unique key"};
        continue;
      }
      requests.push_back(to_request(batch[at]));
      positions.push_back(at);
    }
    client_.post_each(requests, stop, [&](auto index, const response& answer) {
      const auto at = positions[index];
      extend_pause(results[at] = to_result(answer));
      on_result(at, results[at]);
    });
    return results;
  }

  expected<void> check(std::span<const std::string>) override {
    return client_.check();
  }

  duration timeout() const override { return timeout_; }

  std::string description() const override {
    return "webhooks at " + client_.origin();
  }

private:
  /// Retry-After applies to the endpoint, and so to other threads' batches too.
  std::optional<send_result> current_pause() {
    const std::scoped_lock lock{mutex_};
    const auto left = paused_until_ - instant::clock::now();
    if (left <= 0s)
      return std::nullopt;
    return send_result{.status = send_status::unavailable,
                       .reason = pause_reason_,
                       .retry_after = std::chrono::ceil<duration>(left)};
  }

  void extend_pause(const send_result& result) {
    if (result.status != send_status::unavailable || result.retry_after <= 0s)
      return;
    const std::scoped_lock lock{mutex_};
    const auto until = instant::clock::now() + result.retry_after;
    if (until > paused_until_) {
      paused_until_ = until;
      pause_reason_ = result.reason;
    }
  }

  client client_;
  duration timeout_;
  std::mutex mutex_;
  instant paused_until_;
  std::string pause_reason_;
};

} // namespace

expected<shared_sink> make_sink(std::string_view url,
                                const sink_settings& settings) {
  return client::make(
           url, {.timeout = settings.timeout, .secrets = settings.secrets})
    .transform([&settings](client poster) -> shared_sink {
      return std::make_shared<webhook_sink>(std::move(poster),
                                            settings.timeout);
    });
}

} // namespace inbox::http
