#include <future>
#include <thread>

#include "arrivals.hpp"
#include "databases.hpp"
#include "enqueue.hpp"
#include "inbox/actors/service.hpp"
#include "inbox/delivery/handler_adapt.hpp"
#include "inbox/postgres/dialect.hpp"
#include "inbox/postgres/pool.hpp"
#include "jobs.hpp"
#include "policies.hpp"
#include "postgres_listen.hpp"

namespace bench {

namespace {

using namespace std::chrono_literals;

constexpr inbox::duration patience = 10s;

/// Rows of one run.
constexpr std::size_t most = 1000;

/// How rows come.
struct stream {
  std::string name;
  bool is_idle;           ///< each once the last one's handler has begun
  inbox::duration pace;   ///< between two rows
  std::uint32_t prefetch; ///< of the claims
};

/// A row finds both sides idle, or others in work beside it.
const stream streams[]{{"idle", true, 5ms, 1}, {"loaded", false, 2ms, 100}};

std::string insert_one_and_announce() {
  const auto name = std::string{table_name};
  const auto group = std::string{group_name};
  return "INSERT INTO " + name + " (name, retry_after, payload) VALUES ('"
         + group + "', now(), 'x'); SELECT pg_notify('" + name + "', '" + group
         + "')";
}

/// Adds the rows, whose ids count from 1, and waits for the last handler.
inbox::expected<void> feed(const std::string& url, const stream& how,
                           arrivals& at, stopwatch& watch, tally& rows) {
  auto by = pg_link::open(url);
  if (!by)
    return std::unexpected(by.error());
  const auto text = insert_one_and_announce();
  auto waits_for = rows.rows();
  const auto wait = [&] {
    --waits_for;
    return at.wait(patience);
  };
  watch.start();
  auto due = std::chrono::steady_clock::now();
  for (std::size_t id = 1; id <= rows.rows(); ++id) {
    due = how.is_idle ? std::chrono::steady_clock::now() + how.pace
                      : due + how.pace;
    std::this_thread::sleep_until(due);
    at.send(id);
    if (auto added = by->run(text); !added)
      return std::unexpected(added.error());
    if (how.is_idle && !wait())
      return inbox::refuse(inbox::errc::timed_out, "a row was not handled");
  }
  while (waits_for > 0)
    if (!wait())
      return inbox::refuse(inbox::errc::timed_out, "a row was not handled");
  watch.stop();
  for (std::size_t id = 1; id <= rows.rows(); ++id)
    rows.note(at.took(id));
  return {};
}

/// By announcement, since the poll is far away.
inbox::expected<void> by_library(inbox::service service, const std::string& url,
                                 const stream& how, stopwatch& watch,
                                 tally& rows) {
  arrivals at{rows.rows()};
  auto queue = jobs({.prefetch = how.prefetch});
  if (!queue)
    return std::unexpected(queue.error());
  queue->settings.poll_interval = 1h;
  service.serve(*queue, inbox::adapt([&](std::span<const std::byte>,
                                         inbox::context& about) {
    at.begin(*about.id().as_integer());
    rows.mark(*about.id().as_integer());
  }));
  if (auto started = service.start(); !started)
    return started;
  while (!service.snapshot().listener_connected)
    service.wait(1ms);
  auto fed = feed(url, how, at, watch, rows);
  auto stopped = service.stop();
  return fed ? stopped : fed;
}

/// Alone, or beside a host's actor system with the scheduler CAF takes by
/// default.
inbox::expected<void> by_library(policy scheduler, const std::string& url,
                                 const stream& how, stopwatch& watch,
                                 tally& rows) {
  const auto over = inbox::postgres::pool(url, {.listen_notify = true});
  if (scheduler == policy::sharing)
    return by_library(inbox::service{over}, url, how, watch, rows);
  caf::actor_system_config standard;
  const caf::actor_system host{standard};
  return by_library(inbox::service{over}, url, how, watch, rows);
}

inbox::expected<void> by_loop(const pg_loop& loop, const stream& how,
                              stopwatch& watch, tally& rows) {
  arrivals at{rows.rows()};
  std::promise<void> ready;
  auto ended = std::async(std::launch::async, [&] {
    stopwatch of_nobody{[] { return std::nullopt; }};
    return run_workers(loop, of_nobody, [&](pg_hand& hand) {
      return listen(loop, hand, at, ready, rows);
    });
  });
  if (ready.get_future().wait_for(patience) != std::future_status::ready)
    return ended.get();
  auto fed = feed(loop.url, how, at, watch, rows);
  auto listened = ended.get();
  return fed ? listened : fed;
}

inbox::expected<scenario> made(const stream& how, policy scheduler,
                               std::shared_ptr<stage> on,
                               const std::string& url) {
  auto set = jobs({.prefetch = how.prefetch})
               .and_then([](const inbox::subscription& queue) {
                 return inbox::postgres::dialect{}.build(queue);
               });
  if (!set)
    return std::unexpected(set.error());
  const pg_loop loop{url, *set, 1, how.prefetch};
  const subject library{"inbox", 9, [=](stopwatch& watch, tally& rows) {
                          return by_library(scheduler, url, how, watch, rows);
                        }};
  const subject raw{"listen", 2, [=](stopwatch& watch, tally& rows) {
                      return by_loop(loop, how, watch, rows);
                    }};
  return scenario{
    "postgres.latency." + how.name + "." + std::string{to_string(scheduler)},
    fed(std::move(on)),
    {library, raw},
    true,
    most};
}

} // namespace

inbox::expected<std::vector<scenario>>
postgres_latency_scenarios(std::shared_ptr<stage> on, const std::string& url) {
  std::vector<scenario> all;
  for (const auto& how : streams)
    for (const auto scheduler : {policy::sharing, policy::stealing}) {
      auto one = made(how, scheduler, on, url);
      if (!one)
        return std::unexpected(one.error());
      all.push_back(std::move(*one));
    }
  return all;
}

} // namespace bench
