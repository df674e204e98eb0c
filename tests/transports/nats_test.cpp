#define CAF_SUITE transport_nats

#include "fixture.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

struct nats_fixture : transport_fixture {
  /// Recreates the topic's stream with further settings, given as JSON members.
  void recreate_stream(const std::string& members) const {
    broker.run("request", {"$JS.API.STREAM.DELETE." + topic, ""});
    const auto reply = broker.run(
      "request", {"$JS.API.STREAM.CREATE." + topic,
                  R"({"name":")" + topic + R"(",)" + members + "}"});
    CAF_REQUIRE(!mentions(reply, "error"));
  }
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(nats_tests, nats_fixture)

CAF_TEST(a repeated id is confirmed and stored once) {
  require_confirmed(*output, numbered(0, 2));
  require_confirmed(*output, numbered(0, 3));
  CAF_CHECK_EQUAL(ids_of(read_back(3)), ids_of(numbered(0, 3)));
}

CAF_TEST(a message of another producer has an id that a new stream changes) {
  broker.run("request", {topic, "text"});
  const auto first = read_back(1).at(0);
  CAF_CHECK_EQUAL(first.payload, "text");
  CAF_CHECK(first.message_id.starts_with(topic + "/1/"));
  recreate_stream(R"("retention":"workqueue")");
  broker.run("request", {topic, "text"});
  CAF_CHECK_NOT_EQUAL(read_back(1).at(0).message_id, first.message_id);
}

CAF_TEST(a source reads a subject with a wildcard) {
  broker.run("topic", {"shop.>"});
  require_confirmed(*output, {{.name = "shop.a.x"}, {.name = "shop.b"}});
  const auto reader = unbox(make_source(broker.url(), {.topic = "shop.*"}));
  CAF_CHECK_EQUAL(consume(*reader, 1).at(0).name, "shop.b");
}

CAF_TEST(no subject and no header gives the server a command) {
  recreate_stream(R"("allow_rollup_hdrs":true)");
  auto batch = numbered(0, 4);
  batch[1].headers = {{"Nats-Rollup", "all"}};
  batch[2].headers = {{"note", "Nats-Rollup: all"}};
  batch[3].headers = {{"Status", "404"}};
  batch[3].payload.clear();
  require_confirmed(*output, batch);
  for (const auto& name :
       text_list{"$JS.API.STREAM.DELETE." + topic, "", "a b", "a\r\nPING",
                 "a.*", "a..b", std::string(5000, 'a')})
    CAF_CHECK(output->send(outgoing_list{{.name = name}}, {}).at(0).status
              == send_status::rejected);
  const auto read = read_back(4);
  for (std::size_t i = 0; i < batch.size(); ++i)
    CAF_CHECK(read[i].headers == batch[i].headers);
}

CAF_TEST(the limits of a stream concern single messages) {
  recreate_stream(R"("max_msg_size":500,"max_msgs":1,"discard":"new")");
  auto batch = numbered(0, 3);
  batch[0].payload.assign(1000, 'x');
  const auto results = output->send(batch, {});
  CAF_CHECK(results.at(0).status == send_status::rejected);
  CAF_CHECK(is_confirmed(results.at(1)));
  CAF_CHECK(results.at(2).status == send_status::retry_later);
}

CAF_TEST(a denied subject does not wait for the timeout) {
  auto& secure = test_broker::secure();
  const auto sink = unbox(make_sink(secure.url(), {.timeout = 1h}));
  const auto results = sink->send(
    outgoing_list{{.name = "forbidden"}, {.name = secure.new_topic()}}, {});
  CAF_CHECK(results.at(0).status == send_status::retry_later);
  CAF_CHECK(is_confirmed(results.at(1)));
}

CAF_TEST(TLS needs a certificate for that host and does not fall back) {
  auto other_host = test_broker::secure().url();
  other_host.replace(other_host.find("127.0.0.1"), 9, "localhost");
  CAF_CHECK(mentions(refusal(sink_at(other_host)->check({})).message(), "SSL"));
  auto plain = broker.url();
  CAF_CHECK(!sink_at(plain.insert(4, "s"))->check({}));
}

CAF_TEST(a source takes over what another source of its group left) {
  require_confirmed(*output, numbered(0, 4));
  const auto survivor = new_source();
  CAF_CHECK_EQUAL(ids_of(consume(*survivor, 1)), ids_of(numbered(0, 1)));
  CAF_CHECK_EQUAL(ids_of(next_batch(*new_source(), 2)), ids_of(numbered(1, 2)));
  auto rest = ids_of(consume(*survivor, 3));
  std::ranges::sort(rest);
  CAF_CHECK(rest == ids_of(numbered(1, 3)));
}

CAF_TEST(a source reads a stream that was created again from its start) {
  const auto reader = unbox(
    make_source(broker.url(), {.topic = topic, .timeout = 3s}));
  require_confirmed(*output, numbered(0, 2));
  next_batch(*reader, 2);
  (void)reader->acknowledge();
  recreate_stream(R"("storage":"file")");
  require_confirmed(*output, numbered(2, 5));
  while (next_batch(*reader, 1).at(0).payload != "2")
    (void)reader->acknowledge();
}

CAF_TEST(a message beyond the bytes of a pull request arrives alone) {
  broker.run(
    "request",
    {"$JS.API.CONSUMER.DURABLE.CREATE." + topic + ".inbox_" + topic,
     R"({"stream_name":")" + topic + R"(","config":{"durable_name":"inbox_)"
       + topic + R"(","ack_policy":"explicit","max_bytes":2000}})"});
  auto batch = numbered(0, 4);
  batch[1].payload.assign(5000, 'x');
  require_confirmed(*output, batch);
  CAF_CHECK_EQUAL(ids_of(read_back(4)), ids_of(batch));
}

CAF_TEST(a source notices that its consumer was deleted) {
  const auto reader = unbox(
    make_source(broker.url(), {.topic = topic, .timeout = 3s}));
  CAF_CHECK(unbox(reader->receive(1, 10ms, {})).empty());
  broker.run("request",
             {"$JS.API.CONSUMER.DELETE." + topic + ".inbox_" + topic, ""});
  require_confirmed(*output, numbered(0, 1));
  CAF_CHECK(refusal(reader->receive(1, 1min, {})).code() == errc::connect);
  CAF_CHECK_EQUAL(ids_of(consume(*reader, 1)), ids_of(numbered(0, 1)));
}

CAF_TEST(the settings by which a stream drops messages are reported) {
  const text_list topics{topic};
  CAF_CHECK(output->find_risks(topics).empty());
  for (const auto& [members, advice] : std::map<std::string, std::string>{
         {R"("retention":"interest")", "no consumer"},
         {R"("max_msgs":5)", "discard: new"},
         {R"("storage":"memory")", "storage: file"}}) {
    recreate_stream(members);
    CAF_CHECK(mentions(output->find_risks(topics).at(0), advice));
    const auto reader = new_source();
    unbox(reader->check());
    CAF_CHECK(has_notice(*reader, advice));
  }
}

CAF_TEST_FIXTURE_SCOPE_END()
