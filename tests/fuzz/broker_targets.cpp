// What brokers and other producers send, and the headers that go out.

#include "inbox/http/request_headers.hpp"
#include "inbox/nats/message.hpp"
#include "inbox/nats/publisher.hpp"
#include "inbox/rabbitmq/properties.hpp"
#include "inbox/redis/envelope.hpp"
#include "inbox/redis/stream_entry.hpp"
#include "inbox/table/standard_table.hpp"
#include "inbox/transport/ingested_job.hpp"
#include "inbox/values/trace.hpp"
#include "inbox/values/utf8.hpp"

#include "targets.hpp"

namespace inbox::fuzz {

namespace {

/// The input is a payload, and then names and values of headers.
outgoing message_of_fields(std::string_view input) {
  const auto fields = split_fields(input);
  outgoing message{.name = "topic", .payload = std::string{fields.front()}};
  for (std::size_t at = 2; at < fields.size(); at += 2)
    message.headers.emplace(fields[at - 1], fields[at]);
  return message;
}

/// Whatever its headers are, a received message must not block its topic.
void require_storable(const outgoing& message) {
  static const auto queue = standard_queue("jobs").value();
  const auto job = ingested_job(message, queue.description);
  const auto headers = to_json(job.headers);
  require(headers && parse_headers(*headers) == job.headers,
          "a job's headers can be stored");
  const auto key = job.partition_key.value_or("");
  require(is_utf8(key) && key.size() <= 255
            && key.find('\0') == std::string::npos,
          "a job's key can be stored");
  require(ingest_key(message).size() <= longest_ingest_key,
          "a message's id can be stored");
}

bool run_nats_reply(std::string_view input) {
  const auto result = nats::read_acknowledgement(input);
  require(!result || result->status != send_status::confirmed
            || input.find(R"("error":)") == std::string_view::npos,
          "a reply with an error confirms nothing");
  return result.has_value();
}

bool run_nats_headers(std::string_view input) {
  static const auto library = nats_Open(-1);
  require(library == NATS_OK, "libnats starts");
  auto sent = message_of_fields(input);
  require_storable(nats::from_nats(*nats::to_nats(sent, "reply")));
  sent.message_id = sent.payload + "id";
  sent.partition_key = sent.payload;
  const auto received = nats::from_nats(*nats::to_nats(sent, "reply"));
  std::erase_if(sent.headers, [](const auto& header) {
    return header.first.starts_with("x-message-");
  });
  require(received.payload == sent.payload
            && received.message_id == sent.message_id
            && received.partition_key == sent.partition_key
            && std::ranges::includes(received.headers, sent.headers),
          "a message arrives as it was sent");
  return true;
}

bool run_redis_entry(std::string_view input) {
  const auto message = redis::read_entry({}, "topic", "1-0",
                                         split_fields(input));
  require(!message.message_id.empty(), "an entry has an id");
  require_storable(message);
  redis::unwrap("topic", input);
  const auto sent = message_of_fields(input);
  if (const auto wrapped = redis::wrap(sent)) {
    const auto received = redis::unwrap("topic", *wrapped);
    require(received.payload == sent.payload
              && received.headers == sent.headers,
            "a published message arrives as it was sent");
  }
  return true;
}

/// The input is the properties of a message, as AMQP encodes them.
bool run_amqp_properties(std::string_view input) {
  amqp_pool_t pool;
  init_amqp_pool(&pool, 4096);
  const std::unique_ptr<amqp_pool_t, void (*)(amqp_pool_t*)> owner{
    &pool, empty_amqp_pool};
  std::string bytes{input};
  void* decoded = nullptr;
  if (amqp_decode_properties(AMQP_BASIC_CLASS, &pool,
                             {.len = bytes.size(), .bytes = bytes.data()},
                             &decoded)
      < 0)
    return false;
  outgoing message{.name = "topic"};
  rabbitmq::read_properties(*static_cast<amqp_basic_properties_t*>(decoded),
                            message);
  require_storable(message);
  return true;
}

bool run_http_headers(std::string_view input) {
  const auto message = message_of_fields(input);
  require(find_trace(find_trace(message.headers))
            == find_trace(message.headers),
          "a trace is passed on unchanged");
  const auto lines = http::header_lines(
    {}, {.id = message.payload, .headers = message.headers}, {});
  for (const auto& line : lines.value_or(std::vector<std::string>{}))
    require(line.find_first_of("\r\n\0", 0, 3) == std::string::npos
              && !line.starts_with("host:"),
            "a message cannot add or replace a header of the request");
  return lines.has_value();
}

} // namespace

targets broker_targets() {
  using namespace std::string_literals;
  return {
    {.name = "nats_reply",
     .run = run_nats_reply,
     .seeds = {R"({"stream":"orders","seq":7})",
               R"({"error":{"err_code":10077,"description":"full"},"seq":0})"}},
    {.name = "nats_headers",
     .run = run_nats_headers,
     .seeds = {"a|Nats-Msg-Id|b%20&=|x-escaped-headers|c=d\r\n|Status|"}},
    {.name = "redis_entry",
     .run = run_redis_entry,
     .seeds = {"payload|a|header:payload|\xff|x-message-key|k|x-message-id|7",
               "inbox:{\"a\":\"b\"}\nc|x-message-check|1"}},
    {.name = "amqp_properties",
     .run = run_amqp_properties,
     .seeds = {"\xa0\x80\4text\0\0\0\x27\1aS\0\0\0\1b\1cA\0\0\0\2t\1"
               "\1dF\0\0\0\x08\1eD\2\0\0\0\7\1fV\1gb\5\2id"s}},
    {.name = "http_headers",
     .run = run_http_headers,
     .seeds = {"id.1|Host|a|Content-Type|b|tracestate|c=d|TraceParent|00-"
               "0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"}}};
}

} // namespace inbox::fuzz
