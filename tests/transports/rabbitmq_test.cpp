#define CAF_SUITE transport_rabbitmq

#include <thread>

#include "fixture.hpp"
#include "inbox/rabbitmq/connection.hpp"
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

  /// Replaces the topic with a queue of that type, which may limit deliveries.
  void use_queue(const std::string& type, int delivery_limit = 0,
                 bool auto_delete = false) {
    using namespace rabbitmq;
    topic += "-" + type;
    std::array<amqp_table_entry_t, 2> arguments{
      {{.key = amqp_cstring_bytes("x-queue-type"),
        .value = {.kind = AMQP_FIELD_KIND_UTF8,
                  .value = {.bytes = bytes_of(type)}}},
       {.key = amqp_cstring_bytes("x-delivery-limit"),
        .value = {.kind = AMQP_FIELD_KIND_I32,
                  .value = {.i32 = delivery_limit}}}}};
    const auto limit = time_limit::after(1min);
    rabbitmq::connection client;
    unbox(client.open(unbox(address::parse(broker.url())), limit));
    unbox(client.call(limit, [&](auto state) {
      amqp_queue_declare(state, the_channel, bytes_of(topic), 0, /*durable=*/1,
                         0, auto_delete ? 1 : 0,
                         {delivery_limit > 0 ? 2 : 1, arguments.data()});
    }));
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
  outgoing_list routed;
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
  std::string check;
  const auto properties = rabbitmq::properties_of(sent, check, entries);
  CAF_REQUIRE(!entries.empty());
  for (auto& entry : entries)
    entry.value.kind = AMQP_FIELD_KIND_VOID;
  outgoing read;
  rabbitmq::read_properties(properties, read);
  CAF_CHECK_EQUAL(read.message_id, sent.message_id);
  CAF_CHECK(!read.partition_key);
}

CAF_TEST(an auto-delete queue is read to its end) {
  use_queue("classic", 0, true);
  require_confirmed(*output, numbered(0, 3));
  CAF_CHECK_EQUAL(ids_of(read_back(3)), ids_of(numbered(0, 3)));
}

CAF_TEST(a stream is refused) {
  use_queue("stream");
  const auto reader = new_source();
  auto batch = reader->receive(9, 100ms, {});
  for (int sent = 0; batch && batch->empty() && sent < 300; ++sent) {
    require_confirmed(*output, numbered(sent, 1));
    batch = reader->receive(9, 100ms, {});
  }
  CAF_CHECK(mentions(refusal(batch).message(), "is a stream"));
}

CAF_TEST(restarts use up the deliveries of one message only) {
  use_queue("quorum", 3);
  require_confirmed(*output, numbered(0, 4));
  for (int start = 0; start < 3; ++start) {
    const auto reader = new_source();
    CAF_CHECK_EQUAL(ids_of(next_batch(*reader, 9)), ids_of(numbered(0, 1)));
    CAF_CHECK_EQUAL(has_notice(*reader, "delivery limit"), start > 0);
  }
  const auto all = read_back(4);
  CAF_CHECK_EQUAL(ids_of(all), ids_of(numbered(0, 4)));
  for (const auto& [name, value] : all.back().headers)
    CAF_CHECK(name != "x-delivery-count" || value == "0");
}

CAF_TEST(a batch that waits for the database keeps its connection) {
  require_confirmed(*output, numbered(0, 1));
  const auto reader = unbox(
    make_source(broker.url() + "?heartbeat=2", {.topic = topic}));
  next_batch(*reader, 1);
  std::this_thread::sleep_for(8s);
  CAF_CHECK(reader->holds_batch());
  unbox(reader->acknowledge());
}

CAF_TEST(a message with copied headers does not get their id) {
  tool("publish", "-r " + topic
                    + " -H 'x-message-id: 7' -H 'x-message-check: 0' -b reply");
  CAF_CHECK(read_back(1).at(0).message_id.empty());
}

CAF_TEST_FIXTURE_SCOPE_END()
