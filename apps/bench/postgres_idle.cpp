#include <thread>

#include "databases.hpp"
#include "enqueue.hpp"
#include "inbox/actors/service.hpp"
#include "inbox/delivery/handler_adapt.hpp"
#include "inbox/postgres/pool.hpp"
#include "jobs.hpp"
#include "policies.hpp"

namespace bench {

namespace {

using namespace std::chrono_literals;

/// Seconds of one run.
constexpr std::size_t most_seconds = 10;

/// A second passes for each row: that nothing happens meanwhile is what is
/// measured, so there is nothing to wait for but the time.
template <class Pass>
inbox::expected<void> idle(stopwatch& watch, tally& rows, Pass pass) {
  watch.start();
  for (std::size_t id = 1; id <= rows.rows(); ++id) {
    if (!pass(1s))
      return inbox::refuse(inbox::errc::closed, "the service ended by itself");
    rows.mark(static_cast<std::int64_t>(id));
  }
  watch.stop();
  return {};
}

/// What a start leaves to do is done by then: the first look is prepared.
constexpr auto settling = 2s;

/// Beside a host's actor system.
inbox::expected<void> by_library(policy scheduler, const inbox::pool& over,
                                 stopwatch& watch, tally& rows,
                                 const inbox::service_settings& how = {}) {
  caf::actor_system_config config;
  take(scheduler, config);
  const caf::actor_system host{config};
  inbox::service service{over, how};
  service.serve(jobs({.workers = 4, .prefetch = 100}),
                inbox::adapt([](std::span<const std::byte>) {}));
  if (auto started = service.start(); !started)
    return started;
  service.wait(settling);
  auto passed = idle(
    watch, rows, [&](inbox::duration second) { return !service.wait(second); });
  auto stopped = service.stop();
  return passed ? stopped : passed;
}

inbox::expected<void> by_empty_system(policy scheduler, stopwatch& watch,
                                      tally& rows) {
  caf::actor_system_config config;
  take(scheduler, config);
  const caf::actor_system host{config};
  return idle(watch, rows, [](inbox::duration second) {
    std::this_thread::sleep_for(second);
    return true;
  });
}

} // namespace

std::vector<scenario> postgres_idle_scenarios(std::shared_ptr<stage> on,
                                              const std::string& url) {
  const auto polling = inbox::postgres::pool(url);
  const auto listening = inbox::postgres::pool(url, {.listen_notify = true});
  std::vector<scenario> all;
  for (const auto scheduler : {policy::sharing, policy::stealing})
    all.push_back({"postgres.idle." + std::string{to_string(scheduler)},
                   fed(on),
                   {{"inbox", 9,
                     [=](stopwatch& watch, tally& rows) {
                       return by_library(scheduler, listening, watch, rows);
                     }},
                    {"inbox, no pauses", 9,
                     [=](stopwatch& watch, tally& rows) {
                       return by_library(scheduler, listening, watch, rows,
                                         {.control_interval = {}});
                     }},
                    {"inbox, polling", 8,
                     [=](stopwatch& watch, tally& rows) {
                       return by_library(scheduler, polling, watch, rows);
                     }},
                    {"empty system", 0,
                     [=](stopwatch& watch, tally& rows) {
                       return by_empty_system(scheduler, watch, rows);
                     }}},
                   true,
                   most_seconds});
  return all;
}

} // namespace bench
