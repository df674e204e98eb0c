#include "inbox/nats/publisher.hpp"

#include <nlohmann/json.hpp>

#include "inbox/nats/message.hpp"

namespace inbox::nats {

namespace {

// JetStream's error codes.
constexpr int exceeds_stream_limit = 10054;
constexpr int headers_too_large = 10097;
constexpr int store_failed = 10077; ///< such as a full stream
constexpr int stream_sealed = 10109;

send_result failed(send_status status, std::string reason) {
  return {.status = status, .reason = std::move(reason)};
}

std::optional<send_result> read_refusal(std::string_view reply) {
  auto body = nlohmann::json::parse(reply, nullptr, false);
  if (!body.is_object() || !body["error"].contains("err_code"))
    return std::nullopt;
  auto& error = body["error"];
  const auto& code = error["err_code"];
  const auto status = code == exceeds_stream_limit || code == headers_too_large
                        ? send_status::rejected
                      : code == store_failed || code == stream_sealed
                        ? send_status::retry_later
                        : send_status::unavailable;
  const auto& text = error["description"];
  return failed(status, "JetStream reports "
                          + (text.is_string() ? text.dump() : "an error"));
}

bool is_awaited(const send_result& result) {
  return result.status == send_status::unknown && result.reason.empty();
}

} // namespace

/// A stream replies `{"stream":"orders","seq":7}`, also to a duplicate, and
/// puts "error" first otherwise. The usual case needs no JSON parser.
std::optional<send_result> read_acknowledgement(std::string_view reply) {
  if (reply.starts_with(R"({"stream":)")
      && reply.find(R"("seq":)") != std::string_view::npos
      && reply.find(R"("error":)") == std::string_view::npos)
    // Up to 2.10, a cluster takes the retry of a message that it could not
    // store for a duplicate, with the sequence 0.
    return reply.find(R"("seq":0)") == std::string_view::npos
             ? send_result{.status = send_status::confirmed}
             : failed(send_status::retry_later,
                      "JetStream has not stored the message, and accepts its "
                      "id again only after the stream's duplicate window");
  return read_refusal(reply);
}

struct batch_publisher::progress {
  std::span<const outgoing> messages;
  const streaming_sink::result_callback& on_result;
  instant deadline;
  std::vector<send_result> results{};
  /// Replies that have yet to arrive. A "no responders" reply counts, although
  /// libnats does not reveal which message it is for.
  std::size_t outstanding = 0;

  void record(std::size_t position, send_result result) {
    if (position < results.size() && is_awaited(results[position])
        && outstanding > 0) {
      results[position] = std::move(result);
      --outstanding;
      on_result(position, results[position]);
    }
  }
};

expected<void> batch_publisher::open(const address& target, duration timeout) {
  return server_.open(target, timeout).and_then([this] {
    return server_.subscribe();
  });
}

std::vector<send_result>
batch_publisher::send(std::span<const outgoing> batch,
                      const std::stop_token& stop,
                      const streaming_sink::result_callback& on_result) {
  progress state{.messages = batch,
                 .on_result = on_result,
                 .deadline = instant::clock::now() + server_.timeout()};
  state.results.reserve(batch.size());
  for (const auto& message : batch) {
    state.results.push_back(publish(message, state.results.size()));
    state.outstanding += is_awaited(state.results.back()) ? 1 : 0;
  }
  // Without a flush, libnats keeps the end of the batch for a millisecond.
  natsConnection_FlushTimeout(server_.get(), wait_slice.count());
  const auto why_missing = collect(state, stop);
  missed_reply_ |= !why_missing.empty();
  for (auto& result : state.results)
    if (is_awaited(result))
      result = why_missing.empty()
                 ? failed(send_status::retry_later,
                          "no JetStream stream stores this subject")
                 : failed(send_status::unknown, why_missing);
  return std::move(state.results);
}

send_result batch_publisher::publish(const outgoing& message,
                                     std::size_t position) {
  if (missed_reply_)
    return failed(send_status::unavailable, "the connection to NATS is lost");
  if (message.delay > duration::zero() || message.priority
      || message.unique_key)
    return failed(send_status::rejected,
                  "a NATS message cannot have a delay, priority or unique key");
  if (const auto valid = check_subject(message.name, false); !valid)
    return failed(send_status::rejected, valid.error().message());
  const auto limit = natsConnection_GetMaxPayload(server_.get());
  auto status = NATS_MAX_PAYLOAD;
  if (std::ssize(message.payload) <= limit) {
    const auto copy = to_nats(message, server_.subject_for(position));
    status = copy ? natsConnection_PublishMsg(server_.get(), copy.get())
                  : NATS_NO_MEMORY;
  }
  if (status == NATS_OK)
    return {};
  if (status == NATS_MAX_PAYLOAD)
    return failed(send_status::rejected,
                  "the message and its headers exceed the max_payload of NATS, "
                    + std::to_string(limit) + " bytes");
  missed_reply_ = true;
  return failed(send_status::unknown, server_.error(status).error().message());
}

std::string batch_publisher::collect(progress& batch,
                                     const std::stop_token& stop) {
  while (batch.outstanding > 0) {
    const auto [status, reply] = server_.next(wait_slice);
    if (reply) {
      const auto position = server_.request_of(*reply);
      if (auto result = read_acknowledgement(payload_of(*reply));
          result && position)
        batch.record(*position, std::move(*result));
    } else if (status == NATS_NO_RESPONDERS) {
      --batch.outstanding;
    } else if (status != NATS_TIMEOUT) {
      return server_.error(status).error().message();
    } else if (stop.stop_requested()) {
      return "stopped before NATS acknowledged the message";
    } else if (std::chrono::steady_clock::now() >= batch.deadline) {
      return "no JetStream stream acknowledged the message in time";
    } else {
      fail_denied_subject(batch);
    }
  }
  return {};
}

/// The server sends no reply to a denied message, but an error that names its
/// subject.
void batch_publisher::fail_denied_subject(progress& batch) {
  const auto error = server_.last_error();
  for (std::size_t i = 0; i < batch.messages.size() && !error.empty(); ++i)
    if (error.ends_with("Publish to \"" + batch.messages[i].name + '"')) {
      batch.record(i, failed(send_status::retry_later, error));
      missed_reply_ = true; // The error would stay with this connection.
    }
}

} // namespace inbox::nats
