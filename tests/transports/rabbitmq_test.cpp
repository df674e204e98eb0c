#define CAF_SUITE transport_rabbitmq

#include <thread>

#include "fixture.hpp"
#include "inbox/rabbitmq/properties.hpp"
#include "shell.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

struct rabbitmq_fixture : transport_fixture {
  /// Runs a program of amqp-tools, an independent client.
  std::string tool(const std::string& name, const std::string& words) const {
    return run_shell("amqp-" + name + " --url " + broker.url() + " " + words);
  }

  void set_alarm(bool on) const {
    run_shell("cd " + broker.directory()
              + (on ? " && touch alarm && until [ -e alarmed ]"
                    : " && rm alarm && while [ -e alarmed ]")
              + "; do sleep 0.1; done");
  }
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(rabbitmq_tests, rabbitmq_fixture)

CAF_TEST(invalid URLs are refused) {
  for (const char* rest : {"", "127.0.0.1:0", "127.0.0.1:70000", "a,b",
                           "a?heartbeat=3s", "a?ca_file=b", "a?queue=b"})
    CAF_CHECK(refusal(make_sink(std::string{"amqp://"} + rest)).code()
              == errc::invalid_setting);
}

CAF_TEST(each return and each confirm reaches its own message) {
  auto batch = numbered(0, 600);
  message_list routed;
  for (std::size_t i = 0; i < batch.size(); ++i) {
    if (i % 3 == 1)
      batch[i].name = "missing";
    else
      routed.push_back(batch[i]);
    if (i % 2 == 1)
      batch[i].message_id.clear();
  }
  const auto results = output->send(batch, {});
  for (std::size_t i = 0; i < batch.size(); ++i)
    CAF_REQUIRE(
      results[i].status
      == (i % 3 == 1 ? send_status::retry_later : send_status::confirmed));
  CAF_CHECK_EQUAL(read_back(routed.size()).back().payload, "599");
}

CAF_TEST(what would close the channel is rejected before it is sent) {
  auto batch = numbered(0, 5);
  batch[0].headers = {{"CC", "another"}};
  batch[1].headers = {{std::string(256, 'n'), "value"}};
  batch[2].headers = {{"large", std::string(200'000, 'v')}};
  batch[3].name.assign(256, 'n');
  batch[4].message_id.assign(300, 'i');
  const auto results = output->send(batch, {});
  for (std::size_t i = 0; i < 4; ++i)
    CAF_CHECK(results[i].status == send_status::rejected);
  CAF_CHECK_EQUAL(ids_of(read_back(1)), ids_of({batch[4]}));
}

CAF_TEST(the URL names the exchange) {
  const auto unbound = sink_at(broker.url() + "?exchange=amq.direct");
  unbox(unbound->check({}));
  CAF_CHECK(unbound->send(numbered(0, 1), {}).at(0).status
            == send_status::retry_later);
  const auto absent = sink_at(broker.url() + "?exchange=absent");
  CAF_CHECK(refusal(absent->check({})).code() == errc::no_route);
  for (const auto& result : absent->send(numbered(0, 3), {}))
    CAF_CHECK(is_outage(result) && mentions(result.reason, "absent"));
}

CAF_TEST(a blocked broker is an outage and collects no further copies) {
  const auto small = unbox(make_sink(broker.url(), {.timeout = 8s}));
  const auto large = unbox(make_sink(broker.url(), {.timeout = 2s}));
  auto flood = numbered(0, 1);
  flood[0].name = "missing";
  flood[0].payload.assign(std::size_t{32} << 20, 'x'); // exceeds all buffers
  set_alarm(true);
  CAF_CHECK(is_outage(large->send(flood, {}).at(0)));
  // The broker blocks a connection at its first message, and may confirm that.
  auto sent = 0;
  while (
    !mentions(small->send(numbered(sent++, 1), {}).at(0).reason, "blocked"))
    CAF_REQUIRE(sent < 10);
  CAF_CHECK(small->send(numbered(100, 1), {}).at(0).status
            == send_status::unavailable);
  set_alarm(false);
  while (small->send(numbered(sent, 1), {}).at(0).status
         == send_status::unavailable)
    std::this_thread::yield();
  CAF_CHECK_EQUAL(ids_of(read_back(sent + 1)), ids_of(numbered(0, sent + 1)));
}

CAF_TEST(other clients read our messages and we read theirs) {
  require_confirmed(*output, numbered(7, 1));
  CAF_CHECK_EQUAL(tool("get", "-q " + topic), "7");
  tool("publish", "-r " + topic + " -C text/plain -H 'tenant: a' -b theirs");
  const auto message = read_back(1).at(0);
  CAF_CHECK_EQUAL(message.payload, "theirs");
  CAF_CHECK_EQUAL(message.headers.at("content-type"), "text/plain");
  CAF_CHECK_EQUAL(message.headers.at("tenant"), "a");
  CAF_CHECK(message.message_id.empty() && !message.partition_key);
}

CAF_TEST(a waiting source sends heartbeats and notices a deleted queue) {
  const auto reader = unbox(
    make_source(broker.url() + "?heartbeat=3", {.topic = topic}));
  CAF_CHECK(unbox(reader->receive(1, 10s, {})).empty());
  tool("delete-queue", "-q " + topic);
  CAF_CHECK(refusal(reader->receive(1, 1h, {})).code() == errc::no_route);
  CAF_CHECK(refusal(reader->check()).code() == errc::no_route);
}

CAF_TEST(a null header is neither an id nor a key) {
  auto sent = numbered(0, 1).front();
  sent.partition_key = "key";
  std::vector<amqp_table_entry_t> entries;
  const auto properties = rabbitmq::properties_of(sent, entries);
  CAF_REQUIRE(!entries.empty());
  for (auto& entry : entries)
    entry.value.kind = AMQP_FIELD_KIND_VOID;
  outgoing read;
  rabbitmq::read_properties(properties, read);
  CAF_CHECK_EQUAL(read.message_id, sent.message_id);
  CAF_CHECK(!read.partition_key);
}

CAF_TEST_FIXTURE_SCOPE_END()
