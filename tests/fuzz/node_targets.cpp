#include "inbox/actors/nodes/front_book.hpp"
#include "inbox/actors/nodes/front_calls.hpp"
#include "inbox/actors/nodes/received_rows.hpp"
#include "inbox/actors/nodes/wire.hpp"
#include "inbox/actors/nodes/wire_roles.hpp"

#include "targets.hpp"

namespace inbox::fuzz {

struct fuzzed_query {
  static constexpr std::string_view message_name = "count";
  static constexpr bool is_query = true;
  int first = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(fuzzed_query, first)
};

struct fuzzed_actor {
  int count = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(fuzzed_actor, count)
  [[nodiscard]] int on(fuzzed_query /*query*/) const { return count; }
};

namespace {

template <class Message>
std::string encode_message(const Message& sent) {
  return actors::to_octets(sent).value();
}

template <class Message>
bool decode_message(std::string_view input, Message& received) {
  return actors::from_octets(std::as_bytes(std::span{input}), received);
}

/// Decodes a message, and checks that it survives another round trip.
template <class Message>
std::optional<Message> receive_message(std::string_view input) {
  Message received;
  if (!decode_message(input, received))
    return std::nullopt;
  const auto bytes = encode_message(received);
  Message again;
  require(decode_message(bytes, again) && encode_message(again) == bytes,
          "a message survives a round trip");
  return received;
}

bool run_node_order(std::string_view input) {
  const auto order = receive_message<actors::call_order>(input);
  if (!order)
    return false;
  const auto job = actors::received_rows{}.read(*order);
  if (job)
    require(message::of(**job).queue == order->queue, "a job keeps its queue");
  return job.has_value();
}

bool run_node_answer(std::string_view input) {
  const auto answer = receive_message<actors::call_answer>(input);
  if (!answer)
    return false;
  const auto result = answer->read();
  require(result || result.error().message() == answer->why,
          "an error keeps its message");
  return true;
}

bool run_node_handshake(std::string_view input) {
  return receive_message<actors::slot_offer>(input)
         || receive_message<actors::challenge>(input)
         || receive_message<actors::admission>(input)
         || receive_message<actors::greeting>(input)
         || receive_message<actors::stop_order>(input);
}

bool run_front_requests(std::string_view input) {
  static const auto offered = detail::to_offer(
    durable<fuzzed_actor, fuzzed_query>{"q"});
  const auto batch = receive_message<actors::request_batch>(input);
  if (!batch)
    return false;
  for (const auto& request : batch->requests) {
    if (!actors::check_size(request))
      continue;
    if (const auto read = actors::read_ask(request, offered))
      require(read->message.key == request.key && request.key.starts_with("q/"),
              "a request stays in its queue");
    if (const auto rows = actors::read_put(request, *offered.queue))
      require(rows->size() == request.payloads.size(), "each payload is a job");
    if (const auto signal = actors::read_signal(request))
      require(!signal->start, "a signal starts no job");
  }
  return true;
}

bool run_front_replies(std::string_view input) {
  const auto batch = receive_message<actors::reply_batch>(input);
  if (!batch)
    return false;
  actors::front_book book{{.addresses = {"a:1"}, .node_id = "n"}};
  int results = 0;
  const instant now{1h};
  book.on_batch(0, {.unix_us = 1, .offered = {"q"}}, now);
  book.add({.request = {.queue = "q"},
            .timeout = 1s,
            .done =
              [&results](const expected<std::string>& text) {
                ++results;
                (void)actors::to_job_ids(1, text.value_or(""));
              }},
           now);
  book.take_sends(now);
  book.on_batch(0, *batch, now);
  book.take_sends(now + 500ms);
  book.on_tick(now + 1s);
  require(results == 1 && book.empty(), "a request ends once, by its deadline");
  return true;
}

std::string sample_requests() {
  return encode_message(actors::request_batch{
    .requests = {
      {.key = "q/a",
       .request_key = "r",
       .payloads = {R"({"count":{"first":1}})"}},
      actors::put_request(
        {{.payload = "a", .headers = {{"a", "b"}}, .delay = 1s}}),
      actors::signal_request({.job = {}, .name = "go", .key = "a"}).value()}});
}

std::string sample_replies(const expected<std::string>& result) {
  constexpr std::uint64_t first_send = 0x10001;
  return encode_message(actors::reply_batch{
    .replies = {actors::front_reply::of(first_send, result)},
    .unix_us = 1,
    .offered = {"q"}});
}

std::string sample_order() {
  actors::call_order order;
  order.queue = "emails";
  const auto add = [&](column_role role, const value_view& content) {
    table_column column;
    column.name = to_string(role);
    column.role = role;
    order.row.push_back(message_column::of(column, content));
    order.row.back().role = static_cast<std::uint8_t>(
      std::ranges::find(actors::wire_roles, role, &actors::wire_role::role)
      - actors::wire_roles.begin());
  };
  add(column_role::id, value_view::of(std::int64_t{7}));
  add(column_role::attempt, value_view::of(std::int64_t{2}));
  add(column_role::retry_after, value_view::of(time_point{}));
  add(column_role::headers, value_view::json(R"({"a":"b"})"));
  add(column_role::payload, value_view::bytes("hello"));
  return encode_message(order);
}

std::string sample_answer(const handled& result) {
  return encode_message(
    actors::call_answer::of(1, 2, result, stop_reason::timed_out));
}

std::string sample_offer() {
  actors::slot_offer offer;
  offer.queues = {"emails", "reports"};
  offer.proof = "proof";
  return encode_message(offer);
}

} // namespace

targets node_targets() {
  return {
    {.name = "node_order", .run = run_node_order, .seeds = {sample_order()}},
    {.name = "node_answer",
     .run = run_node_answer,
     .seeds = {sample_answer(retry_after(5s, "busy")),
               sample_answer(refuse(errc::handler_failed, "no"))}},
    {.name = "front_requests",
     .run = run_front_requests,
     .seeds = {sample_requests()}},
    {.name = "front_replies",
     .run = run_front_replies,
     .seeds = {sample_replies("[[7,0]]"),
               sample_replies(refuse(errc::busy, "no"))}},
    {.name = "node_handshake",
     .run = run_node_handshake,
     .seeds = {sample_offer()}}};
}

} // namespace inbox::fuzz
