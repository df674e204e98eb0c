// What every sink and source promises. One file, because each test file adds to
// the time of a cold build.

#define CAF_SUITE transport_conformance

#include <map>
#include <thread>

#include "fixture.hpp"
#include "inbox/transport/streaming_sink.hpp"
#include "inbox/values/text/url.hpp"
#include "silent_server.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace std::string_literals;

namespace {

bool has_source() {
  return !profile().read_back;
}

std::string replaced(std::string text, const std::string& part,
                     const std::string& replacement) {
  const auto at = text.find(part);
  CAF_REQUIRE(!part.empty() && at != std::string::npos);
  return text.replace(at, part.size(), replacement);
}

std::string with_hosts(const std::string& url, const std::string& hosts) {
  return replaced(url, unbox(url_parts::parse(url, "broker")).host_list(),
                  hosts);
}

std::string without_option(std::string url, const std::string& name) {
  const auto at = url.find(name + "=");
  CAF_REQUIRE(at != std::string::npos);
  const auto end = url.find('&', at);
  return end == std::string::npos ? url.erase(at - 1)
                                  : url.erase(at, end + 1 - at);
}

std::string every_byte() {
  std::string bytes;
  for (int byte = 0; byte < 256; ++byte)
    bytes += static_cast<char>(byte);
  return bytes;
}

/// A broker may add headers, so only those that were sent are compared.
void check_whole(const outgoing_list& sent, const outgoing_list& received) {
  for (const auto& original : sent) {
    const auto copy = std::ranges::find(received, original.message_id,
                                        &outgoing::message_id);
    if (copy == received.end())
      CAF_FAIL("missing: " << original.message_id);
    CAF_CHECK_EQUAL(copy->name, original.name);
    CAF_CHECK(copy->payload == original.payload);
    CAF_CHECK(copy->partition_key == original.partition_key);
    CAF_CHECK(!copy->headers.contains("x-injected"));
    for (const auto& [name, value] : original.headers) {
      const auto found = copy->headers.find(name);
      CAF_CHECK_EQUAL(found == copy->headers.end() ? "(absent)" : found->second,
                      value);
    }
  }
}

/// Sends until the broker confirms. Each failure must be transient.
void send_after_outage(sink& target, const outgoing_list& batch) {
  const auto deadline = std::chrono::steady_clock::now() + 90s;
  for (;;) {
    const auto result = target.send(batch, {}).at(0);
    if (is_confirmed(result))
      return;
    if (result.status == send_status::rejected
        || std::chrono::steady_clock::now() > deadline)
      CAF_FAIL("the sink did not recover: " << result.reason);
  }
}

/// For tests that wait for a client to give up.
shared_sink impatient_sink(const std::string& url) {
  auto settings = profile().settings;
  settings.timeout = 3s;
  return unbox(make_sink(url, settings));
}

} // namespace

CAF_TEST_FIXTURE_SCOPE(transport_tests, transport_fixture)

CAF_TEST(payloads headers keys and ids arrive whole) {
  auto batch = numbered(0, 5);
  batch[0].payload = every_byte();
  batch[1].payload.clear();
  batch[2].payload = std::string(300'000, 'x');
  batch[3].partition_key.reset();
  batch[4].headers = {{"content-type", "application/json; charset=utf-8"},
                      {"x-text", "a: b, \"c\" %41 & d=e"},
                      {"payload", "a header"}};
  require_confirmed(*output, batch);
  check_whole(batch, read_back(batch.size()));
}

CAF_TEST(each confirmation is reported once at its position) {
  auto* const streaming = dynamic_cast<streaming_sink*>(output.get());
  // Redis replies in order, so none of its messages can hang alone.
  CAF_REQUIRE_EQUAL(streaming == nullptr, broker.url().starts_with("redis"));
  if (streaming == nullptr)
    return;
  auto batch = numbered(0, 4);
  batch[1].priority = 1; // is rejected, or else confirmed as well
  std::vector<int> confirmations(batch.size());
  const auto results = streaming->stream(
    batch, {}, [&](std::size_t at, const send_result& result) {
      confirmations.at(at) += is_confirmed(result) ? 1 : 0;
    });
  CAF_CHECK(is_confirmed(results.back()));
  for (std::size_t at = 0; at < batch.size(); ++at)
    CAF_CHECK_EQUAL(confirmations[at], is_confirmed(results[at]) ? 1 : 0);
}

CAF_TEST(odd text arrives whole or is rejected and injects nothing) {
  const text_list texts{"",
                        " padded ",
                        "a\r\nx-injected: 1",
                        "a\nx-injected: 1",
                        "a\0b"s,
                        "x-injected: 1",
                        "grüße",
                        "\xff\xfe",
                        "a\r\n\r\nbody"};
  auto batch = numbered(0, static_cast<int>(texts.size()) * 4 + 1);
  for (std::size_t i = 0; i < texts.size(); ++i) {
    batch[4 * i].headers = {{"x-odd", texts[i]}, {"x-other", "kept"}};
    batch[4 * i + 1].headers = {{texts[i], "value"}, {"x-other", "kept"}};
    batch[4 * i + 2].partition_key = "k" + texts[i];
    batch[4 * i + 3].message_id += texts[i];
  }
  const auto results = output->send(batch, {});
  CAF_REQUIRE_EQUAL(results.size(), batch.size());
  CAF_CHECK(is_confirmed(results.back()));
  outgoing_list confirmed;
  for (std::size_t i = 0; i < batch.size(); ++i)
    if (is_confirmed(results[i]))
      confirmed.push_back(batch[i]);
    else
      CAF_CHECK(results[i].status == send_status::rejected);
  check_whole(confirmed, read_back(confirmed.size()));
}

CAF_TEST(a header does not replace the id or the key) {
  auto batch = numbered(0, 1);
  batch[0].headers = {{std::string{message_id_header}, "another"},
                      {std::string{message_key_header}, "another"}};
  require_confirmed(*output, batch);
  batch[0].headers.clear();
  check_whole(batch, read_back(1));
}

CAF_TEST(a message with a priority is rejected) {
  auto batch = numbered(0, 1);
  batch[0].priority = 1;
  CAF_CHECK(output->send(batch, {}).at(0).status == send_status::rejected);
}

CAF_TEST(an empty batch has no results) {
  CAF_CHECK(output->send({}, {}).empty());
}

CAF_TEST(several batches are in flight and each keeps its order) {
  constexpr int senders = 4;
  constexpr int size = 50;
  std::vector<std::vector<send_result>> results(senders);
  std::vector<std::jthread> threads;
  for (int i = 0; i < senders; ++i)
    threads.emplace_back(
      [&, i] { results[i] = output->send(numbered(i * size, size), {}); });
  threads.clear();
  for (const auto& each : results)
    CAF_REQUIRE_EQUAL(std::ranges::count_if(each, is_confirmed), size);
  std::map<int, outgoing_list> by_sender;
  for (const auto& message : read_back(std::size_t{senders} * size))
    by_sender[std::stoi(message.payload) / size].push_back(message);
  for (int i = 0; i < senders; ++i)
    CAF_CHECK_EQUAL(ids_of(by_sender[i]), ids_of(numbered(i * size, size)));
}

CAF_TEST(a message that is too large is rejected and its neighbours are not) {
  auto batch = numbered(0, 3);
  batch[1].payload.assign(profile().oversized_bytes, 'x');
  batch[1].partition_key = "another";
  const auto results = strict_sink()->send(batch, {});
  CAF_REQUIRE_EQUAL(results.size(), 3u);
  CAF_CHECK(is_confirmed(results[0]) && is_confirmed(results[2]));
  CAF_CHECK(results[1].status == send_status::rejected);
  CAF_CHECK(!results[1].reason.empty());
  CAF_CHECK_EQUAL(ids_of(read_back(2)), ids_of({batch[0], batch[2]}));
}

CAF_TEST(a missing topic is not confirmed and holds back no other topic) {
  auto batch = numbered(0, 3);
  batch[1].name = "missing";
  batch[1].partition_key = "another";
  const auto strict = strict_sink();
  const auto results = strict->send(batch, {});
  CAF_REQUIRE_EQUAL(results.size(), 3u);
  CAF_CHECK(is_confirmed(results[0]) && is_confirmed(results[2]));
  CAF_CHECK(!is_confirmed(results[1]) && !results[1].reason.empty());
  unbox(strict->check(text_list{topic}));
  if (profile().check_finds_topics)
    CAF_CHECK(refusal(strict->check(text_list{"missing"})).code()
              == errc::no_route);
}

// One test, because some brokers take long to start.
CAF_TEST(a killed broker is an outage and keeps what it confirmed) {
  const auto impatient = impatient_sink(broker.url());
  auto first = numbered(0, 1);
  first[0].name = broker.new_topic(); // A slow machine may send it twice.
  send_after_outage(*impatient, first);
  require_confirmed(*output, numbered(0, 10));
  const auto reader = new_source();
  CAF_CHECK_EQUAL(next_batch(*reader, 4).front().payload, "0");
  broker.kill();
  for (int attempt = 0; attempt < 2; ++attempt) {
    const auto result = impatient->send(numbered(10, 1), {}).at(0);
    CAF_CHECK(is_outage(result) && !result.reason.empty());
  }
  const auto checked = impatient->check({});
  CAF_CHECK(!checked && checked.error().code() == errc::connect);
  if (has_source()) {
    CAF_CHECK(!reader->acknowledge());
    CAF_CHECK(!new_source()->receive(1, 10ms, {}));
  }
  broker.start();
  send_after_outage(*impatient, numbered(10, 1));
  const auto kept = has_source() ? consume(*reader, 11) : read_back(11);
  CAF_CHECK_EQUAL(ids_of(kept), ids_of(numbered(0, 11)));
}

CAF_TEST(a stop ends a send to a server that does not reply) {
  silent_server server;
  auto settings = profile().settings;
  settings.timeout = 10min; // longer than the test may run
  const auto stalled = unbox(
    make_sink(with_hosts(broker.url(), server.hosts()), settings));
  std::vector<send_result> results;
  {
    const std::jthread sender{[&](const std::stop_token& stop) {
      results = stalled->send(numbered(0, 2), stop);
    }};
    server.wait_for_client();
  }
  CAF_CHECK_EQUAL(std::ranges::count_if(results, is_outage), 2);
}

CAF_TEST(a password is checked and appears in no text) {
  if (!profile().has_secure_mode)
    return;
  auto& secure = test_broker::secure();
  topic = secure.new_topic();
  const auto password
    = unbox(url_parts::parse(secure.url(), "broker")).password;
  const auto wrong_url = replaced(secure.url(), password, password + "-wrong");
  require_confirmed(*sink_at(secure.url()), numbered(0, 1));
  const auto wrong = impatient_sink(wrong_url);
  const auto result = wrong->send(numbered(1, 1), {}).at(0);
  CAF_CHECK(is_outage(result));
  CAF_CHECK_EQUAL(result.is_login_refused, profile().check_logs_in);
  auto texts = wrong->description() + result.reason;
  std::vector<failure> refusals;
  if (profile().check_logs_in)
    refusals.push_back(refusal(wrong->check({})));
  if (has_source()) {
    const auto reader = unbox(make_source(secure.url(), {.topic = topic}));
    CAF_CHECK_EQUAL(ids_of(consume(*reader, 1)), ids_of(numbered(0, 1)));
    const auto locked_out = unbox(make_source(wrong_url, {.topic = topic}));
    refusals.push_back(refusal(locked_out->check()));
    texts += locked_out->description();
  }
  for (const auto& each : refusals) {
    CAF_CHECK(each.code() == errc::login_refused);
    texts += each.to_string();
  }
  CAF_CHECK(!mentions(texts, password));
}

CAF_TEST(an untrusted certificate is refused) {
  if (profile().has_secure_mode && !profile().ca_option.empty()) {
    auto& secure = test_broker::secure();
    topic = secure.new_topic();
    const auto distrustful = impatient_sink(
      without_option(secure.url(), profile().ca_option));
    CAF_CHECK(is_outage(distrustful->send(numbered(0, 1), {}).at(0)));
    CAF_CHECK(!distrustful->check({}));
  }
}

CAF_TEST(a source resumes with the unacknowledged messages in their order) {
  if (!has_source())
    return;
  require_confirmed(*output, numbered(0, 20));
  {
    const auto first = new_source();
    unbox(first->check());
    CAF_CHECK_EQUAL(ids_of(consume(*first, 5)), ids_of(numbered(0, 5)));
    CAF_CHECK_EQUAL(next_batch(*first, 8).front().payload, "5");
  }
  CAF_CHECK_EQUAL(next_batch(*new_source(), 3).front().payload, "5");
  require_confirmed(*output, numbered(20, 5));
  const auto last = new_source();
  CAF_CHECK_EQUAL(ids_of(consume(*last, 20)), ids_of(numbered(5, 20)));
  CAF_CHECK(unbox(last->receive(10, 50ms, {})).empty());
}

CAF_TEST(a batch is limited in bytes when large messages follow small ones) {
  if (!has_source())
    return;
  const auto reader = new_source(topic);
  require_confirmed(*output, numbered(0, 3));
  consume(*reader, 3);
  // Kafka's mock keeps 5 MiB.
  auto large = numbered(3, profile().name == "kafka" ? 20 : 80);
  for (auto& message : large) {
    message.payload.assign(250'000, 'x');
    require_confirmed(*output, {message});
  }
  text_list ids; // NATS repeats a batch that a slow machine acknowledges late.
  while (ids.size() < large.size()) {
    const auto batch = next_batch(*reader, 100);
    CAF_CHECK_LESS(batch.size(), 18U);
    for (const auto& id : ids_of(batch))
      if (std::ranges::count(ids, id) == 0)
        ids.push_back(id);
    unbox(reader->acknowledge());
  }
  CAF_CHECK(ids == ids_of(large));
}

CAF_TEST(a source has read once the broker reports an empty topic) {
  if (!has_source())
    return;
  const auto reader = new_source(topic);
  do
    CAF_REQUIRE(unbox(reader->receive(1, 100ms, {})).empty());
  while (!reader->has_read());
}

CAF_TEST(a source returns a short batch at once and obeys a stop) {
  if (!has_source())
    return;
  const auto reader = new_source();
  require_confirmed(*output, numbered(0, 1));
  CAF_CHECK_EQUAL(unbox(reader->receive(100, 1h, {})).size(), 1u);
  unbox(reader->acknowledge());
  expected<outgoing_list> batch;
  {
    const std::jthread waiting{[&](const std::stop_token& stop) {
      batch = reader->receive(100, 1h, stop);
    }};
    broker.new_topic(); // Meanwhile the thread starts to wait.
  }
  CAF_CHECK(!batch || batch->empty());
  require_confirmed(*output, numbered(1, 1));
  CAF_CHECK_EQUAL(ids_of(consume(*reader, 1)), ids_of(numbered(1, 1)));
}

CAF_TEST_FIXTURE_SCOPE_END()
