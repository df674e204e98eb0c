#define CAF_SUITE send_models
#include "inbox/test/unit.hpp"

#include "model_relay.hpp"

#include <format>

using namespace inbox;
using namespace inbox::test;

namespace {

using model_outage = destination_phase::outage;

/// Requests that are refused for overload count as deliveries too.
void check_scenario(const char* name, std::vector<destination_phase> phases,
                    model_relay_settings relay = {}, int relays = 1) {
  send_scenario scenario{
    .phases = std::move(phases), .relay = relay, .relays = relays};
  for (const unsigned seed : {1U, 2U}) {
    scenario.relay.is_webhook = seed == 1;
    const auto metrics = simulate(scenario, seed);
    const bool is_good = metrics.deliveries <= 1.5
                         && metrics.utilization >= 0.5;
    const auto report = std::format(
      "{}, seed {}: {:.2f} deliveries, {:.2f} of the capacity", name, seed,
      metrics.deliveries, metrics.utilization);
    CAF_CHECK_EQUAL(is_good ? std::string{} : report, "");
  }
}

/// Whether a new relay confirms 500 messages in 10 seconds, while a third of
/// the requests is refused at random. A few early replies take `delay` seconds.
bool gets_up_to_speed(unsigned seed, double delay) {
  model_clock clock;
  model_destination destination{clock, seed};
  model_relay relay{clock, destination, {.is_webhook = true}};
  const auto run = [&](double length, double work) {
    destination.enter({.workers = 200, .work = work, .noise = 0.33});
    clock.run_for(length);
  };
  run(0.02 * (seed % 5), 0.02);
  run(0.03, delay);
  while (clock.now() < 10 && relay.confirmed() < 500)
    run(0.1, 0.02);
  return relay.confirmed() >= 500;
}

} // namespace

CAF_TEST(the relay adapts to serial destinations) {
  check_scenario("serial", {{.length = 200, .work = 0.1}});
  check_scenario("serial, 1 s", {{.length = 600, .work = 1, .jitter = 0.9}},
                 {.keys = 30});
  check_scenario("serial, 5 s", {{.length = 1500, .work = 5}}, {.keys = 30});
  check_scenario("serial, 9 s", {{.length = 2000, .work = 9}}, {.keys = 30});
  check_scenario("serial, 12 s", {{.length = 2400, .work = 12}}, {.keys = 30});
  check_scenario("serial, three relays", {{.length = 600, .work = 0.3}}, {}, 3);
}

CAF_TEST(the relay adapts to slow but parallel destinations) {
  check_scenario("parallel, fast",
                 {{.length = 3, .workers = 100, .work = 0.05}});
  check_scenario("parallel, 7 s", {{.length = 400, .workers = 100, .work = 7}});
  check_scenario("parallel, 7 s, from the start",
                 {{.length = 70, .workers = 40, .work = 7}});
  check_scenario("parallel, 7 s, few workers",
                 {{.length = 900, .workers = 8, .work = 7}});
  check_scenario("parallel, 12 s",
                 {{.length = 1200, .workers = 30, .work = 12}});
  check_scenario("parallel, uneven",
                 {{.length = 600, .workers = 40, .work = 5, .jitter = 0.8}});
}

CAF_TEST(the relay adapts to bounded queues) {
  check_scenario("no queue, one worker",
                 {{.length = 100, .work = 0.1, .queue = 0}});
  check_scenario("no queue",
                 {{.length = 100, .workers = 8, .work = 0.2, .queue = 0}});
  check_scenario("no queue, slow",
                 {{.length = 900, .workers = 20, .work = 7, .queue = 0}});
  check_scenario(
    "short queue",
    {{.length = 100, .workers = 4, .work = 0.1, .jitter = 0.9, .queue = 10}});
  check_scenario("short queue, three relays",
                 {{.length = 100, .workers = 4, .work = 0.1, .queue = 10}}, {},
                 3);
  check_scenario("queue longer than the time-out",
                 {{.length = 900, .work = 1, .queue = 30}});
  check_scenario(
    "gateway time-out",
    {{.length = 900, .workers = 2, .work = 0.5, .gateway_timeout = 3}});
}

CAF_TEST(the relay adapts to rate limits) {
  check_scenario("rate of 0.5",
                 {{.length = 1200, .workers = 50, .rate = 0.5, .burst = 3}},
                 {.keys = 30});
  check_scenario("rate of 10",
                 {{.length = 200, .workers = 50, .rate = 10, .burst = 10}});
  check_scenario("rate of 10, small burst",
                 {{.length = 200, .workers = 50, .rate = 10, .burst = 2}});
  check_scenario("rate of 500",
                 {{.length = 10, .workers = 50, .rate = 500, .burst = 20}});
  check_scenario(
    "rate, slow",
    {{.length = 300, .workers = 99, .work = 2, .rate = 10, .burst = 20}});
  check_scenario("rate with Retry-After", {{.length = 100,
                                            .workers = 50,
                                            .rate = 50,
                                            .burst = 50,
                                            .retry_after = 1s}});
  check_scenario("quota for each second", {{.length = 100,
                                            .workers = 50,
                                            .rate = 50,
                                            .burst = 50,
                                            .refills_each_second = true}});
  check_scenario("rate, few keys",
                 {{.length = 200, .workers = 50, .rate = 20, .burst = 10}},
                 {.keys = 20});
  check_scenario(
    "rate with a large burst",
    {{.length = 300, .workers = 6, .work = 0.09, .rate = 40, .burst = 180}});
}

CAF_TEST(the relay adapts to refusals that do not depend on the load) {
  check_scenario("few random refusals",
                 {{.length = 30, .workers = 20, .work = 0.1, .noise = 0.05}});
  check_scenario("some random refusals",
                 {{.length = 60, .workers = 10, .work = 0.1, .noise = 0.2}});
  check_scenario("many random refusals",
                 {{.length = 400, .workers = 4, .work = 0.1, .noise = 0.5}});
  check_scenario("poison", {{.length = 60, .workers = 10, .work = 0.1}},
                 {.poison_keys = 30});
  check_scenario("much poison", {{.length = 100, .workers = 10, .work = 0.1}},
                 {.poison_keys = 1000});
}

CAF_TEST(an unlucky start does not throttle a fast destination) {
  for (const auto delay : {0.02, 0.3, 1.0})
    for (unsigned seed = 1; seed <= 120; ++seed) {
      const auto report = std::format("seed {}, delay {}", seed, delay);
      CAF_CHECK_EQUAL(gets_up_to_speed(seed, delay) ? std::string{} : report,
                      "");
    }
}

CAF_TEST(the relay adapts to hanging messages) {
  check_scenario("hanging", {{.length = 120, .workers = 4, .work = 0.1}},
                 {.hanging_keys = 1});
  check_scenario("many hanging", {{.length = 200, .workers = 4, .work = 0.1}},
                 {.hanging_keys = 10});
  check_scenario("hanging, slow", {{.length = 900, .workers = 20, .work = 7}},
                 {.hanging_keys = 2});
}

CAF_TEST(the relay adapts to outages) {
  check_scenario("brief outage", {{.length = 3, .workers = 50, .work = 0.1},
                                  {.length = 1, .down = model_outage::refusing},
                                  {.length = 6, .workers = 50, .work = 0.1}});
  check_scenario("outage", {{.length = 20, .workers = 10, .work = 0.1},
                            {.length = 100, .down = model_outage::refusing},
                            {.length = 30, .workers = 10, .work = 0.1}});
  check_scenario("silent outage",
                 {{.length = 100, .workers = 20, .work = 1},
                  {.length = 100, .down = model_outage::silent},
                  {.length = 150, .workers = 20, .work = 1}});
}

CAF_TEST(the relay adapts to a changing capacity) {
  check_scenario("slows down",
                 {{.length = 60, .work = 0.05}, {.length = 1500, .work = 1}});
  check_scenario("speeds up", {{.length = 300, .work = 9},
                               {.length = 100, .workers = 10, .work = 0.2}});
  check_scenario("latency rises",
                 {{.length = 5, .workers = 50, .work = 0.1},
                  {.length = 1500, .workers = 50, .work = 11}});
  check_scenario("gains workers",
                 {{.length = 60, .workers = 2, .work = 0.5, .queue = 2},
                  {.length = 100, .workers = 40, .work = 0.5, .queue = 2}});
  check_scenario("rate changes",
                 {{.length = 30, .workers = 50, .rate = 100, .burst = 20},
                  {.length = 200, .workers = 50, .rate = 5, .burst = 5},
                  {.length = 30, .workers = 50, .rate = 100, .burst = 20}});
}

CAF_TEST(the relay adapts to mixed failures) {
  check_scenario(
    "everything",
    {{.length = 300, .workers = 5, .work = 0.5, .queue = 10, .noise = 0.02},
     {.length = 60, .down = model_outage::silent},
     {.length = 300, .workers = 20, .work = 0.2, .rate = 10, .burst = 20},
     {.length = 60, .down = model_outage::refusing},
     {.length = 600, .workers = 30, .work = 7}},
    {.poison_keys = 10, .hanging_keys = 2});
  check_scenario("slow rate, random refusals",
                 {{.length = 1500,
                   .workers = 8,
                   .work = 2,
                   .rate = 1,
                   .burst = 4,
                   .noise = 0.06}},
                 {.keys = 30});
  check_scenario(
    "short queue, random refusals",
    {{.length = 400, .workers = 2, .work = 0.7, .queue = 1, .noise = 0.05}});
  check_scenario("rate, random refusals", {{.length = 150,
                                            .workers = 17,
                                            .work = 0.05,
                                            .rate = 45,
                                            .burst = 90,
                                            .noise = 0.05}});
}

CAF_TEST(half of the rate is back 15 seconds after a recovery) {
  const destination_phase healthy{.workers = 10, .work = 0.1};
  std::vector<destination_phase> troubles{
    {.work = 0.1, .queue = 0},
    {.workers = 10, .work = 0.1, .rate = 2, .burst = 2}};
  for (const auto share : {0.65, 0.75, 0.9, 0.98, 1.0})
    troubles.push_back({.workers = 10, .work = 0.1, .noise = share});
  for (auto& trouble : troubles)
    for (unsigned seed = 1; seed <= 4; ++seed) {
      trouble.length = 71 * seed;
      CAF_CHECK_GREATER_OR_EQUAL(recovered_share(healthy, trouble, seed), 0.5);
    }
}

CAF_TEST(slow replies at the end of an outage do not stall the relay) {
  const destination_phase healthy{.workers = 100, .work = 0.001};
  for (const auto delay : {2.0, 7.0, 12.0})
    for (const auto noise : {0.98, 1.0}) {
      model_clock clock;
      model_destination destination{clock, 1};
      model_relay relay{clock, destination, {.keys = 5}};
      const auto run = [&](const destination_phase& phase, double length) {
        destination.enter(phase);
        clock.run_for(length);
      };
      for (int outages = 0; outages < 3; ++outages) {
        run(healthy, 0.1);
        run({.workers = 100, .work = 0.001, .noise = noise}, 20);
      }
      run({.workers = 100, .work = delay}, 6);
      run(healthy, delay);
      const auto before = relay.confirmed();
      for (int seconds = 0; seconds < 30 && relay.confirmed() < before + 100;
           ++seconds)
        run(healthy, 1);
      CAF_CHECK_GREATER_OR_EQUAL(relay.confirmed() - before, 100);
    }
}

CAF_TEST(overload is not reported as an outage) {
  CAF_CHECK_EQUAL(
    simulate({.phases = {{.length = 60, .work = 0.1, .queue = 0},
                         {.length = 60, .rate = 10, .burst = 10}}},
             1)
      .outages,
    0);
}
