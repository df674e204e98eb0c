#define CAF_SUITE transport_redis

#include "fixture.hpp"
#include "inbox/transport/detail/message_ids.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

struct redis_fixture : transport_fixture {
  std::string cli(std::initializer_list<std::string> command) const {
    return broker.run("cli", command);
  }
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(redis_tests, redis_fixture)

CAF_TEST(other clients read plain fields) {
  require_confirmed(*output, {{.name = topic,
                               .payload = "{}",
                               .headers = {{"a", "b"}, {"payload", "c"}},
                               .partition_key = "k",
                               .message_id = "7"}});
  CAF_CHECK(cli({"XRANGE", topic, "-", "+"})
              .ends_with("\npayload\n{}\nx-message-id\n7\nx-message-check\n"
                         + detail::id_check("7", "{}")
                         + "\nx-message-key\nk\na\nb\nheader:payload\nc"));
}

CAF_TEST(entries of other producers are read) {
  cli({"XADD", topic, "1-1", "customer", "ada", "total", "3"});
  cli({"XADD", topic, "1-2", "type", "order", "payload", "text"});
  const auto read = read_back(2);
  CAF_CHECK(read[0].message_id.starts_with(topic + "/1-1/"));
  CAF_CHECK(read[1].message_id.starts_with(topic + "/1-2/"));
  CAF_CHECK_EQUAL(read[0].payload, R"({"customer":"ada","total":"3"})");
  CAF_CHECK_EQUAL(read[1].payload, "text");
  CAF_CHECK_EQUAL(read[1].headers.at("type"), "order");
}

CAF_TEST(a database number selects the database and a stream is created) {
  const auto url = broker.url() + "/3";
  require_confirmed(*sink_at(url), numbered(0, 2));
  CAF_CHECK_EQUAL(cli({"XLEN", topic}), "0");
  CAF_CHECK_EQUAL(cli({"-n", "3", "XLEN", topic}), "2");
  CAF_CHECK_EQUAL(
    ids_of(consume(*unbox(make_source(url, {.topic = topic})), 2)),
    ids_of(numbered(0, 2)));
  CAF_CHECK(refusal(sink_at(broker.url() + "/99")->check({})).code()
            == errc::login_refused);
}

CAF_TEST(a stream is trimmed only on request) {
  require_confirmed(*output, numbered(0, 500));
  CAF_CHECK_EQUAL(cli({"XLEN", topic}), "500");
  require_confirmed(*sink_at(broker.url() + "?max_length=10"), numbered(0, 1));
  CAF_CHECK_LESS(std::stoi(cli({"XLEN", topic})), 200);
}

CAF_TEST(a full server is an outage and a wrong type concerns one message) {
  cli({"SET", "text", "x"});
  const auto results = output->send(
    outgoing_list{{.name = "text"}, {.name = topic}}, {});
  CAF_CHECK(results.at(0).status == send_status::retry_later);
  CAF_CHECK(is_confirmed(results.at(1)));
  cli({"CONFIG", "SET", "maxmemory", "1"});
  CAF_CHECK(output->send(numbered(0, 1), {}).at(0).status
            == send_status::unavailable);
  cli({"CONFIG", "SET", "maxmemory", "0"});
}

CAF_TEST(two sources of one group both start at the oldest pending entry) {
  require_confirmed(*output, numbered(0, 4));
  const auto first = new_source();
  const auto second = new_source();
  CAF_CHECK_EQUAL(ids_of(next_batch(*first, 2)), ids_of(numbered(0, 2)));
  CAF_CHECK_EQUAL(ids_of(consume(*second, 4)), ids_of(numbered(0, 4)));
  unbox(first->acknowledge());
  CAF_CHECK(unbox(first->receive(9, 0s, {})).empty());
  CAF_CHECK_EQUAL(next_batch(*new_source("other"), 9).size(), 4u);
}

CAF_TEST(pending entries that were deleted are skipped) {
  require_confirmed(*output, numbered(0, 2));
  next_batch(*new_source(), 2);
  cli({"XTRIM", topic, "MAXLEN", "0"});
  require_confirmed(*output, numbered(2, 1));
  const auto reader = new_source();
  CAF_CHECK_EQUAL(ids_of(consume(*reader, 1)), ids_of(numbered(2, 1)));
  CAF_CHECK(has_notice(*reader, "were deleted from the stream"));
}

CAF_TEST(entries that a former consumer left pending are read) {
  cli({"XADD", topic, "1-1", "payload", "left"});
  cli({"XADD", topic, "1-2", "payload", "in work"});
  cli({"XADD", topic, "1-3", "payload", "new"});
  cli({"XGROUP", "CREATE", topic, "inbox", "0"});
  cli({"XREADGROUP", "GROUP", "inbox", "former", "COUNT", "2", "STREAMS", topic,
       ">"});
  cli({"XCLAIM", topic, "inbox", "former", "0", "1-1", "IDLE", "60000"});
  const auto read = read_back(2);
  CAF_CHECK(read[0].payload == "left" && read[1].payload == "new");
}

CAF_TEST(an entry with copied fields gets an id of its own) {
  cli({"XADD", topic, "1-1", "payload", "reply", "x-message-id", "7",
       "x-message-check", detail::id_check("7", "request")});
  CAF_CHECK(read_back(1).at(0).message_id.starts_with(topic + "/1-1/"));
}

CAF_TEST_FIXTURE_SCOPE_END()
