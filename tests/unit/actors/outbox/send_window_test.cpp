#define CAF_SUITE send_window
#include "inbox/test/unit.hpp"

#include "inbox/actors/outbox/send_policy.hpp"
#include "model_mix.hpp"

#include <format>

using namespace inbox;
using inbox::actors::send_policy;

namespace {

/// Steps a policy by hand.
struct policy_driver {
  /// Adds a batch of new messages, or of those that had this name before.
  send_policy::batch_id add(const std::string& name, std::size_t count = 1,
                            std::size_t bytes = 0) {
    auto& messages = batches.emplace_back();
    for (std::size_t n = 0; n < count; ++n)
      messages.push_back({.name = name,
                          .payload = std::string(bytes, 'x'),
                          .message_id = name + std::to_string(n)});
    return policy.add(messages, now);
  }

  std::size_t start(send_policy::batch_id id) {
    return policy.next(id, now).send.size();
  }

  /// Ends a batch. @returns the wait of its last message.
  duration end_all(send_policy::batch_id id, std::vector<send_result> results,
                   duration latency = 1ms) {
    now += latency;
    for (std::size_t at = 0; at < results.size(); ++at)
      policy.on_result(id, at, results[at], now);
    policy.on_call_end(id, now);
    policy.finish(id, now);
    return results.back().retry_after;
  }

  duration end(send_policy::batch_id id, const send_result& result,
               duration latency = 1ms) {
    return end_all(id, {result}, latency);
  }

  duration send(const std::string& name, send_status status,
                duration latency = 1ms) {
    const auto id = add(name);
    CAF_REQUIRE_EQUAL(start(id), 1U);
    return end(id, {.status = status}, latency);
  }

  bool may_send() {
    const auto id = add("other");
    const bool has_started = start(id) > 0;
    policy.finish(id, now);
    return has_started;
  }

  send_policy policy{{.timeout = 15s}};
  instant now{1h};
  std::list<std::vector<outgoing>> batches{};
};

/// @returns the seed and its metrics, or nothing if they meet the bounds.
std::string missed_bounds(const inbox::test::send_scenario& scenario,
                          unsigned seed) {
  const auto metrics = simulate(scenario, seed);
  if (metrics.deliveries <= 1.5 && metrics.utilization >= 0.5)
    return {};
  return std::format("seed {}: {:.2f} deliveries, {:.2f} of the capacity", seed,
                     metrics.deliveries, metrics.utilization);
}

} // namespace

CAF_TEST(a fast destination gets whole batches after four round trips) {
  policy_driver relay;
  for (const std::size_t count : {2, 9, 37, 100}) {
    const auto id = relay.add("fast", 100);
    CAF_REQUIRE_EQUAL(relay.start(id), count);
    relay.end_all(
      id, std::vector(count, send_result{.status = send_status::confirmed}));
  }
  for (int worker = 0; worker < 4; ++worker)
    CAF_CHECK_EQUAL(relay.start(relay.add("fast", 100)), 100U);
}

CAF_TEST(bytes count and a large message keeps its turn) {
  policy_driver relay;
  const auto small = relay.add("small");
  CAF_CHECK_EQUAL(relay.start(small), 1U);
  const auto large = relay.add("large", 3, 2 << 20);
  CAF_CHECK_EQUAL(relay.start(large), 0U);
  CAF_CHECK(!relay.may_send());
  relay.end(small, {.status = send_status::confirmed});
  CAF_CHECK_EQUAL(relay.start(large), 1U);
  policy_driver unlimited{.policy = send_policy{send_policy::settings{}}};
  CAF_CHECK_EQUAL(unlimited.start(unlimited.add("large", 3, 2 << 20)), 3U);
}

CAF_TEST(one batch probes an outage and obeys the wait that the broker asks for) {
  policy_driver relay{.policy = send_policy{send_policy::settings{}}};
  const auto first = relay.add("first");
  const auto second = relay.add("second");
  CAF_REQUIRE(relay.start(first) == 1 && relay.start(second) == 1);
  relay.end(first, {.status = send_status::unavailable, .retry_after = 1min});
  // A batch that was in flight at the same time does not end the outage.
  relay.end(second, {.status = send_status::confirmed});
  CAF_CHECK(relay.policy.is_blocking(relay.now + 89s));
  CAF_CHECK(!relay.policy.is_blocking(relay.now + 90s)); // nothing waits
  relay.now += 59s;
  CAF_CHECK(!relay.may_send());
  relay.now += 1s;
  const auto probe = relay.add("probe");
  CAF_REQUIRE_EQUAL(relay.start(probe), 1U);
  CAF_CHECK(!relay.may_send());
  CAF_CHECK(relay.policy.is_blocking(relay.now + 1h));
  relay.end(probe, {.status = send_status::confirmed});
  CAF_CHECK(!relay.policy.is_outage());
  CAF_CHECK(relay.may_send());
}

CAF_TEST(a message that always fails is one outage at most) {
  policy_driver relay;
  CAF_CHECK(relay.send("poison", send_status::unavailable) == 200ms);
  CAF_CHECK(relay.policy.is_outage());
  relay.now += 200ms;
  relay.send("healthy", send_status::confirmed);
  relay.now += 1min;
  CAF_CHECK(relay.send("poison", send_status::unavailable) == 5s);
  CAF_CHECK(!relay.policy.is_outage());
  CAF_CHECK(relay.may_send());
}

CAF_TEST(other messages pass each retry of a hanging message) {
  policy_driver relay;
  // Without other traffic, its first time-out looks like an outage.
  relay.send("hanging", send_status::unknown, 15s);
  CAF_CHECK(relay.policy.is_outage());
  for (int retry = 0; retry < 4; ++retry) {
    relay.now += 5s;
    const auto hanging = relay.add("hanging", 1, 2 << 20);
    CAF_REQUIRE_EQUAL(relay.start(hanging), 1U);
    relay.now += 1s;
    relay.send("healthy", send_status::confirmed);
    relay.end(hanging, {.status = send_status::unknown}, 14s);
    CAF_CHECK(!relay.policy.is_outage());
  }
}

CAF_TEST(a second hanging message on an idle relay holds no other) {
  policy_driver relay;
  relay.send("first", send_status::confirmed);
  relay.send("hanging", send_status::unknown, 15s);
  CAF_REQUIRE_EQUAL(relay.start(relay.add("also hanging")), 1U);
  CAF_CHECK(!relay.may_send());
  relay.now += 1s;
  CAF_CHECK(relay.may_send());
}

CAF_TEST(a hanging message is recognized while its batch holds all keys) {
  policy_driver relay;
  relay.send("first", send_status::confirmed);
  const auto id = relay.add("mixed", 4);
  CAF_REQUIRE_EQUAL(relay.start(id), 4U);
  std::vector results(4, send_result{.status = send_status::confirmed});
  results.back().status = send_status::unknown;
  relay.end_all(id, results, 15s);
  CAF_CHECK(relay.policy.hangs(relay.batches.back().back()));
  CAF_CHECK_EQUAL(relay.start(relay.add("healthy", 3)), 3U);
}

CAF_TEST(the window stays open if half of the messages are refused at random) {
  for (unsigned seed = 1; seed <= 12; ++seed) {
    const inbox::test::send_scenario scenario{
      .phases = {{.length = 100,
                  .workers = 2 << (seed / 2 % 3),
                  .work = 0.1,
                  .noise = 0.5}},
      .relay = {.is_webhook = seed % 2 == 1}};
    CAF_CHECK_EQUAL(missed_bounds(scenario, seed), "");
  }
}

CAF_TEST(the relay adapts to random mixes of failures) {
  for (unsigned seed = 1; seed <= 30; ++seed)
    CAF_CHECK_EQUAL(missed_bounds(inbox::test::random_mix(seed), seed), "");
}
