#define CAF_SUITE redis_outage
#include "own_redis.hpp"

#include <future>

using namespace inbox;
using namespace inbox::test;

CAF_TEST_FIXTURE_SCOPE(redis_outage_tests, own_redis)

CAF_TEST(a server that was away is told of once and then heard again) {
  begin();
  texts log, got;
  const redis::broker bus{url(), {.log = log_into(log)}};
  const auto out = bus.as_publisher();
  service shop{bus};
  shop.serve("orders", into(got), hourly);
  unbox(shop.start());
  unbox(out(outgoing{"orders", "1"}));
  CAF_CHECK(eventually([&] { return got.size() == 1; }));
  end();
  CAF_CHECK_EQUAL(refusal(out(outgoing{"orders", "2"})).code(), errc::connect);
  // Some attempts to reach it fail meanwhile, and only the first is told.
  CAF_CHECK(!eventually([&] { return log.size() > 1; }, 400ms));
  begin();
  CAF_CHECK(eventually([&] { return log.size() == 2; }));
  unbox(out(outgoing{"orders", "3"}));
  CAF_CHECK(eventually([&] { return got.size() == 2; }));
  CAF_CHECK_EQUAL(got.joined(), "1 3 ");
  CAF_CHECK_EQUAL(log.joined(), "warning info ");
}

CAF_TEST(a connection that the server has closed is not used again) {
  begin();
  const redis::broker bus{url()};
  const auto out = bus.as_publisher();
  unbox(out(outgoing{"orders", "1"}));
  end();
  begin();
  unbox(out(outgoing{"orders", "2"}));
}

CAF_TEST(nobody knows what became of a message without an answer) {
  begin();
  const redis::broker bus{url(), {.timeout = 100ms}};
  const auto out = bus.as_publisher();
  unbox(out(outgoing{"orders", "1"}));
  send(SIGSTOP);
  const std::string large(10'000'000, 'x');
  CAF_CHECK_EQUAL(refusal(out(outgoing{"orders", "2"})).code(),
                  errc::outcome_unknown);
  CAF_CHECK_EQUAL(refusal(out(outgoing{"orders", "3"})).code(), errc::connect);
  send(SIGCONT);
  unbox(out(outgoing{"orders", "4"}));
  send(SIGSTOP);
  // It has not got all of this one.
  CAF_CHECK_EQUAL(refusal(out(outgoing{"orders", large})).code(),
                  errc::timed_out);
}

CAF_TEST(only a recorded message needs a subscriber) {
  begin();
  const auto out = redis::broker{url()}.as_publisher();
  outgoing recorded{"orders", "1", {{"x-outbox-id", "7"}}};
  unbox(out(recorded)); // only has the copied headers of a job
  recorded.message_id = "7";
  recorded.partition_key = "ada";
  unbox(out(outgoing{"orders", "1"}));
  CAF_CHECK_EQUAL(refusal(out(recorded)).code(), errc::no_receiver);
  other_client subscriber{url()};
  subscriber.ask({"SUBSCRIBE", "orders"});
  unbox(out(recorded));
}

CAF_TEST(a server that is busy with a script is an outage) {
  begin();
  other_client{url()}.ask({"CONFIG", "SET", "lua-time-limit", "1"});
  auto script = std::async(std::launch::async, [this] {
    return other_client{url()}.ask({"EVAL", "while true do end", "0"});
  });
  const auto out = redis::broker{url()}.as_publisher();
  expected<void> sent;
  CAF_CHECK(eventually([&] { return !(sent = out(outgoing{"orders", "1"})); }));
  other_client{url()}.ask({"SCRIPT", "KILL"});
  CAF_CHECK_EQUAL(refusal(sent).native(), "BUSY");
  CAF_CHECK(refusal(sent).is_retryable());
}

CAF_TEST(a message that would disconnect the subscribers is refused) {
  begin();
  const auto out = redis::broker{url(), {.timeout = 1h}}.as_publisher();
  other_client subscriber{url()};
  subscriber.ask({"SUBSCRIBE", "orders"});
  const outgoing fits{"orders", std::string(29'300'000, 'x')};
  const outgoing large{"orders", std::string(30'000'000, 'x')};
  unbox(out(fits));
  CAF_CHECK_EQUAL(subscriber.hear().size(), fits.payload.size());
  CAF_CHECK_EQUAL(refusal(out(large)).code(), errc::too_large);
  other_client{url()}.ask(
    {"CONFIG", "SET", "client-output-buffer-limit", "pubsub 64mb 0 0"});
  unbox(out(large));
  CAF_CHECK_EQUAL(subscriber.hear().size(), large.payload.size());
  const redis::broker strict{url(), {.max_message_bytes = 2}};
  CAF_CHECK_EQUAL(
    refusal(strict.as_publisher()(outgoing{"orders", "123"})).code(),
    errc::too_large);
}

CAF_TEST(a URL may have a password without a colon and a database number) {
  begin();
  other_client{url()}.ask(
    {"ACL", "SETUSER", "guest", "on", "nopass", "&*", "+@all"});
  other_client{url()}.ask({"CONFIG", "SET", "requirepass", "s3cret"});
  const auto socket = url().substr(url().find('?'));
  for (const std::string login : {"s3cret", "guest"}) {
    texts log;
    const redis::broker bus{"redis://" + login + "@host/2" + socket,
                            {.log = log_into(log)}};
    unbox(bus.as_publisher()(outgoing{"orders", "1"}));
    CAF_CHECK_EQUAL(log.joined(), "warning ");
  }
}

CAF_TEST(a service may start before its server) {
  const redis::broker bus{url()};
  texts got;
  service_settings patient;
  patient.wait_for_database = true;
  service shop{bus, patient};
  shop.serve("orders", into(got), hourly);
  auto started = std::async(std::launch::async, [&] { return shop.start(); });
  CAF_CHECK(started.wait_for(200ms) == std::future_status::timeout);
  begin();
  unbox(started.get());
  unbox(shop.publish(outgoing{"orders", "1"}));
  CAF_CHECK(eventually([&] { return got.size() == 1; }));
}

CAF_TEST_FIXTURE_SCOPE_END()
