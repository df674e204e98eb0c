// A steady stream of rows while somebody holds a snapshot from before it, as a
// dump, a long report or a replica that lags does: nothing that is done can be
// cleared away, and each row has to get past all of it.
#include <future>
#include <thread>

#include "databases.hpp"
#include "enqueue.hpp"
#include "inbox/actors/service.hpp"
#include "inbox/delivery/handler_adapt.hpp"
#include "inbox/postgres/pool.hpp"
#include "jobs.hpp"
#include "postgres_listen.hpp"

namespace bench {

namespace {

using namespace std::chrono_literals;

constexpr inbox::duration held_patience = 30s;

// 2,000 rows a second.
constexpr std::size_t held_at_once = 4;
constexpr inbox::duration held_pace = 2ms;

const std::string held_table{table_name};

/// The producer's sessions.
struct producer {
  static inbox::expected<producer> open(const std::string& url) {
    auto adds = pg_link::open(url);
    auto visits = pg_link::open(url);
    if (!adds || !visits)
      return std::unexpected(adds ? visits.error() : adds.error());
    return producer{std::move(*adds), std::move(*visits)};
  }

  /// What autovacuum does once a minute, at a third of the way. The statistics
  /// that it leaves are those of a table that is nearly empty.
  inbox::expected<void> feed(arrivals& at, std::size_t rows) {
    std::future<inbox::expected<pg_result>> visit;
    auto due = std::chrono::steady_clock::now();
    for (std::size_t sent = 0; sent < rows;) {
      std::this_thread::sleep_until(due += held_pace);
      const auto now = std::min(held_at_once, rows - sent);
      for (std::size_t i = 0; i < now; ++i)
        at.send(++sent);
      if (auto added = adds.run(insert_and_announce(now)); !added)
        return std::unexpected(added.error());
      if (!visit.valid() && sent >= rows / 3)
        visit = std::async(std::launch::async, [this] {
          return visits.run("VACUUM (ANALYZE) " + held_table);
        });
    }
    return visit.get().transform([](const pg_result&) {});
  }

  pg_link adds;
  pg_link visits;
};

inbox::expected<void> serve(inbox::service& service, producer& by,
                            stopwatch& watch, tally& rows) {
  arrivals at{rows.rows()};
  service.serve(
    jobs({.workers = 4, .prefetch = 100}),
    inbox::adapt([&](std::span<const std::byte>, inbox::context& about) {
      at.begin(*about.id().as_integer());
      rows.mark(*about.id().as_integer());
    }));
  if (auto started = service.start(); !started)
    return started;
  while (!service.snapshot().listener_connected)
    service.wait(1ms);
  watch.start();
  auto fed = by.feed(at, rows.rows());
  const bool all = fed && rows.wait_for_all(held_patience);
  watch.stop();
  auto stopped = service.stop();
  if (!fed || !stopped)
    return fed ? stopped : fed;
  if (!all)
    return inbox::refuse(inbox::errc::timed_out, "a row was not handled");
  for (std::size_t id = 1; id <= rows.rows(); ++id)
    rows.note(at.took(id));
  return {};
}

subject held_stream(std::string name, const std::string& url, bool is_held) {
  return {std::move(name), 9, [=](stopwatch& watch, tally& rows) {
            auto by = producer::open(url);
            auto holder = pg_link::open(url);
            if (!by || !holder)
              return inbox::expected<void>{
                std::unexpected(by ? holder.error() : by.error())};
            if (is_held)
              if (auto held = begin_snapshot(*holder); !held)
                return held;
            inbox::service service{
              inbox::postgres::pool(url, {.listen_notify = true})};
            return serve(service, *by, watch, rows);
          }};
}

} // namespace

scenario postgres_held_latency_scenario(std::shared_ptr<stage> on,
                                        const std::string& url) {
  return {"postgres.latency.held",
          fed(std::move(on)),
          {held_stream("inbox", url, true),
           held_stream("inbox, no snapshot", url, false)}};
}

} // namespace bench
