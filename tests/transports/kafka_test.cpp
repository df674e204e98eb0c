#define CAF_SUITE transport_kafka

#include <cstdlib>
#include <set>

#include "fixture.hpp"
#include "inbox/values/text/url.hpp"
#include "shell.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

struct kafka_fixture : transport_fixture {
  std::string kcat(const std::string& words) const {
    return "kcat -q -b "
           + unbox(url_parts::parse(broker.url(), "Kafka")).host_list() + " -t "
           + topic + " " + words;
  }

  /// Makes the next requests of one kind fail with these error codes.
  void fail_next(const std::string& api, const std::string& codes) const {
    broker.run("control", {"fail", api, codes});
  }

  // Numbers from Kafka's protocol.
  std::string produce_api = "0";
  std::string commit_api = "8";
  std::string find_coordinator_api = "10";
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(kafka_tests, kafka_fixture)

CAF_TEST(a URL cannot weaken the guarantees and its values are not repeated) {
  for (const char* rest :
       {"?acks=1", "?topic.request.required.acks=0", "?enable.auto.commit=true",
        "?enable.idempotence=false", "?hidden=1", "?linger.ms=hidden",
        "?ca_file=hidden", "/hidden", "?group.protocol=consumer"}) {
    const auto why = refusal(make_sink(broker.url() + rest));
    CAF_CHECK(why.code() == errc::invalid_setting);
    CAF_CHECK(!mentions(why.message(), "hidden"));
  }
}

// Java's murmur2 gives these keys -973932308, -790332482 and 479470107. Its
// partitioner clears the sign bit, and divides by the number of partitions.
CAF_TEST(kcat finds each key in the partition that Java would choose) {
  topic += "-partitioned";
  broker.run("topic", {topic, "11"});
  const std::map<std::string, int> hashes{
    {"21", -973932308}, {"foobar", -790332482}, {"abc", 479470107}};
  for (const auto& [key, hash] : hashes) {
    auto batch = numbered(0, 1);
    batch[0].partition_key = key;
    require_confirmed(*output, batch);
  }
  const auto records = run_shell(kcat("-C -e -f '%k %p %s %h\\n'"));
  for (const auto& [key, hash] : hashes)
    CAF_CHECK(mentions(records, key + " "
                                  + std::to_string((hash & 0x7fffffff) % 11)
                                  + " 0 x-message-id=" + topic + "-0,"));
}

CAF_TEST(a record that the broker refuses does not condemn its record batch) {
  const auto patient = sink_at(broker.url() + "?linger.ms=500");
  fail_next(produce_api, "10 0 10"); // too large: the batch, then its second
  const auto results = patient->send(numbered(0, 3), {});
  CAF_CHECK(is_confirmed(results.at(0)) && is_confirmed(results.at(2)));
  CAF_CHECK(results.at(1).status == send_status::rejected);
  CAF_CHECK_EQUAL(run_shell(kcat("-C -e")), "0\n2\n");
}

CAF_TEST(a record that may have been stored is unknown) {
  const auto once = sink_at(broker.url() + "?retries=1");
  fail_next(produce_api, "20 20"); // not enough replicas after the append
  CAF_CHECK(once->send(numbered(0, 1), {}).at(0).status
            == send_status::unknown);
  require_confirmed(*once, numbered(0, 1));
}

CAF_TEST(a login or TLS that the broker lacks sends nothing in the clear) {
  const auto hosts = unbox(url_parts::parse(broker.url(), "Kafka")).host_list();
  for (const char* start : {"kafka://user:hidden@", "kafkas://"}) {
    const auto secured = unbox(make_sink(start + hosts, {.timeout = 2s}));
    const auto result = secured->send(numbered(0, 1), {}).at(0);
    CAF_CHECK(is_outage(result) && !mentions(result.reason, "hidden"));
  }
  CAF_CHECK_EQUAL(run_shell(kcat("-C -e")), "");
}

CAF_TEST(foreign records keep their ids through a rebalance) {
  run_shell(
    "printf 'k:a\\nk:\\n' | "
    + kcat(
      "-P -K: -Z -H tenant=t -H x-message-id=copied -H x-message-check=0"));
  const auto reader = new_source(topic);
  const auto first = next_batch(*reader, 1).at(0);
  CAF_CHECK(first.payload == "a" && first.partition_key == "k");
  CAF_CHECK_EQUAL(first.headers.at("tenant"), "t");
  CAF_CHECK(first.message_id.starts_with(topic + ":0:0:"));
  fail_next(commit_api, "22"); // illegal generation
  unbox(reader->acknowledge());
  const auto again = next_batch(*reader, 1).at(0);
  CAF_CHECK_EQUAL(again.message_id, first.message_id);
  unbox(reader->acknowledge());
  CAF_CHECK(consume(*reader, 1).at(0).payload.empty());
}

CAF_TEST(no message is lost while a second consumer joins the group) {
  topic += "-shared";
  broker.run("topic", {topic, "4"});
  const std::array readers{new_source(topic), new_source(topic)};
  std::set<std::string> seen;
  const auto store_from = [&](source& reader) {
    const auto batch = unbox(reader.receive(3, 100ms, {}));
    for (const auto& message : batch)
      seen.insert(message.message_id);
    unbox(reader.acknowledge());
    return !batch.empty();
  };
  int sent = 0;
  const auto send_one = [&] {
    auto batch = numbered(sent++, 1);
    batch[0].partition_key = batch[0].payload;
    require_confirmed(*output, batch);
  };
  while (!store_from(*readers[0]))
    send_one();
  while (!store_from(*readers[1])) {
    send_one();
    store_from(*readers[0]);
  }
  const auto deadline = std::chrono::steady_clock::now() + 90s;
  while (std::ssize(seen) < sent && std::chrono::steady_clock::now() < deadline)
    for (const auto& reader : readers)
      store_from(*reader);
  CAF_CHECK_EQUAL(std::ssize(seen), sent);
}

CAF_TEST(the cluster in INBOX_TEST_KAFKA_URL or else the mock relays in order) {
  const char* real = std::getenv("INBOX_TEST_KAFKA_URL");
  const std::string url = real ? real : broker.url();
  const auto run = std::to_string(host_now().time_since_epoch().count());
  auto batch = numbered(0, 100);
  for (auto& message : batch) {
    message.name = "inbox-test";
    message.message_id = run + "-" + message.payload;
  }
  require_confirmed(*sink_at(url), batch);
  const auto reader = unbox(
    make_source(url, {.topic = "inbox-test", .group = "inbox-test"}));
  outgoing_list ours; // Earlier runs may have left messages.
  while (ours.size() < batch.size()) {
    for (const auto& message : next_batch(*reader, 1000))
      if (message.message_id.starts_with(run))
        ours.push_back(message);
    unbox(reader->acknowledge());
  }
  CAF_CHECK_EQUAL(ids_of(ours), ids_of(batch));
}

CAF_TEST(a source reports a deleted topic instead of hanging) {
  const auto reader = unbox(
    make_source(broker.url()
                  + "?topic.metadata.refresh.interval.ms=500"
                    "&topic.metadata.propagation.max.ms=500",
                {.topic = topic}));
  require_confirmed(*output, numbered(0, 1));
  consume(*reader, 1);
  broker.run("control", {"topic_error", topic, "3"});
  CAF_CHECK(refusal(reader->receive(1, 1min, {})).code() == errc::no_route);
}

CAF_TEST(a group that starts at the end misses nothing in a quiet partition) {
  topic += "-quiet";
  broker.run("topic", {topic, "2"});
  const auto start = [this] {
    return unbox(make_source(broker.url() + "?auto.offset.reset=latest",
                             {.topic = topic, .group = topic}));
  };
  run_shell("echo old | " + kcat("-P -p 1"));
  auto reader = start();
  CAF_CHECK(unbox(reader->receive(1, 0s, {})).empty());
  CAF_CHECK(has_notice(*reader, "the group has no offsets"));
  reader.reset();
  run_shell("echo meanwhile | " + kcat("-P -p 1"));
  CAF_CHECK_EQUAL(consume(*start(), 1).at(0).payload, "meanwhile");
}

CAF_TEST(records that were deleted before they were read are reported) {
  const auto reader = unbox(
    make_source(broker.url() + "?auto.offset.reset=latest",
                {.topic = topic, .group = topic}));
  unbox(reader->receive(1, 0s, {}));      // commits offset 0, and is not polled
  for (auto& message : numbered(0, 12)) { // The mock keeps 5 MB.
    message.payload.assign(900'000, 'x');
    require_confirmed(*output, {message});
  }
  CAF_CHECK_NOT_EQUAL(next_batch(*reader, 1).at(0).message_id, topic + "-0");
  CAF_CHECK(has_notice(*reader, "Kafka has deleted records"));
}

CAF_TEST(a group without a coordinator is an error) {
  test_broker own{"no-coordinator"};
  std::string not_available;
  for (int request = 0; request < 500; ++request)
    not_available += " 15";
  own.run("control", {"fail", find_coordinator_api, not_available});
  const auto reader = unbox(
    make_source(own.url(), {.topic = own.new_topic(), .timeout = 3s}));
  CAF_CHECK(mentions(refusal(reader->check()).message(), "group's offsets"));
  CAF_CHECK(!reader->receive(1, 0s, {}));
}

CAF_TEST(a partition without a leader does not hold its batch) {
  topic += "-leaderless";
  broker.run("topic", {topic, "4"});
  broker.run("control", {"leaderless", topic, "0"});
  auto batch = numbered(0, 40);
  for (auto& message : batch)
    message.partition_key = message.payload;
  const auto results
    = unbox(make_sink(broker.url(), {.timeout = 4min}))->send(batch, {});
  const auto confirmed = std::ranges::count_if(results, is_confirmed);
  CAF_CHECK(confirmed > 20 && confirmed < 40);
  for (const auto& result : results)
    CAF_CHECK(is_confirmed(result) || mentions(result.reason, "its leader"));
}

CAF_TEST_FIXTURE_SCOPE_END()
