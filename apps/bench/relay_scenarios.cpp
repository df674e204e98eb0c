// The outbox relay beside a raw loop on libpq and the broker's own client.

#include <format>
#include <future>
#include <thread>

#include "arrivals.hpp"
#include "inbox/actors/outbox.hpp"
#include "inbox/actors/service.hpp"
#include "inbox/postgres/pool.hpp"
#include "inbox/transports/by_url.hpp"
#include "relay_loop.hpp"

namespace bench {

namespace {

using namespace std::chrono_literals;

/// Reports each message that the real sink has confirmed.
class reporting_sink final : public inbox::sink {
public:
  reporting_sink(inbox::shared_sink real, on_confirmed confirmed)
    : real_{std::move(real)}, confirmed_{std::move(confirmed)} {}

  std::vector<inbox::send_result> send(std::span<const inbox::outgoing> batch,
                                       const std::stop_token& stop) override {
    auto results = real_->send(batch, stop);
    for (std::size_t i = 0; i < batch.size(); ++i)
      if (results[i].status == inbox::send_status::confirmed)
        confirmed_(std::stoll(batch[i].headers.at("x-outbox-id")));
    return results;
  }

  [[nodiscard]] std::string description() const override {
    return real_->description();
  }

private:
  inbox::shared_sink real_;
  on_confirmed confirmed_;
};

/// A relay with a sink and connections of its own, as in another process.
std::unique_ptr<inbox::service>
make_relay(const relay_route& route, const inbox::relay_settings& settings,
           const on_confirmed& confirmed, std::optional<bool> listens) {
  const auto database = inbox::postgres::pool(route.database_url,
                                              {.listen_notify = listens});
  inbox::outbox box{database, {.relaying = settings}};
  box.track(std::string{group_name}, inbox::standard_outbox(outbox_name))
    .relay_to(inbox::make_sink(route.broker_url)
                .transform([&](inbox::shared_sink real) -> inbox::shared_sink {
                  return std::make_shared<reporting_sink>(std::move(real),
                                                          confirmed);
                }));
  auto service = std::make_unique<inbox::service>(database);
  service->use(box);
  return service;
}

/// The watch starts at the first confirmation, for the raw loop too.
inbox::expected<void> relay_backlog(const relay_route& route, int relays,
                                    bool is_ordered, tally& rows) {
  const inbox::relay_settings settings{.ordered = is_ordered,
                                       .source = unique_source()};
  const auto mark = [&rows](std::int64_t id) { rows.mark(id); };
  std::vector<std::unique_ptr<inbox::service>> all;
  for (int i = 0; i < relays; ++i) {
    all.push_back(make_relay(route, settings, mark, std::nullopt));
    if (auto started = all.back()->start(); !started)
      return started;
  }
  if (!rows.wait_for_all(10min))
    return inbox::refuse(inbox::errc::timed_out, "not all records were sent");
  for (auto& one : all)
    if (auto stopped = one->stop(); !stopped)
      return stopped;
  return {};
}

subject backlog_by_relays(std::string name, const relay_route& route,
                          int relays, bool is_ordered) {
  return {.name = std::move(name),
          .connections = relays * inbox::postgres::pool_settings{}.size,
          .drain = [=](stopwatch&, tally& rows) {
            return relay_backlog(route, relays, is_ordered, rows);
          }};
}

subject backlog_by_loop(const relay_route& route) {
  return {.name = "hundreds", .drain = [route](stopwatch&, tally& rows) {
            return relay_loop::open(route).and_then([&](relay_loop loop) {
              return loop.drain([&rows](std::int64_t id) { rows.mark(id); });
            });
          }};
}

/// Commits one record at a time, each after the relay has become idle.
inbox::expected<void> commit_records(const relay_route& route, arrivals& times,
                                     tally& rows) {
  auto link = pg_link::open(route.database_url);
  if (!link)
    return std::unexpected(link.error());
  const auto insert = std::format(
    "INSERT INTO {0} (name, payload) VALUES ('{1}', repeat('x', {2})); "
    "SELECT pg_notify('{0}', '{1}')",
    outbox_name, group_name, record_size);
  for (std::size_t id = 1; id <= rows.rows(); ++id) {
    std::this_thread::sleep_for(10ms);
    times.send(id);
    if (auto added = link->run(insert); !added)
      return std::unexpected(added.error());
    if (!times.wait(10s))
      return inbox::refuse(inbox::errc::timed_out, "a record was not sent");
    rows.note(times.took(id));
  }
  return {};
}

on_confirmed note_arrival(arrivals& times, tally& rows) {
  return [&times, &rows](std::int64_t id) {
    rows.mark(id);
    times.begin(id);
  };
}

inbox::expected<void> latency_by_relay(const relay_route& route, tally& rows) {
  arrivals times{rows.rows()};
  const auto relay = make_relay(
    route, {.source = unique_source(), .poll_interval = 1h},
    note_arrival(times, rows), true);
  if (auto started = relay->start(); !started)
    return started;
  // The snapshot does not show a relay's listener.
  relay->wait(500ms);
  return commit_records(route, times, rows).and_then([&] {
    return relay->stop();
  });
}

inbox::expected<void> latency_by_loop(const relay_route& route, tally& rows) {
  arrivals times{rows.rows()};
  auto loop = relay_loop::open(route);
  auto listener = pg_link::open(route.database_url);
  if (!loop || !listener)
    return std::unexpected(loop ? listener.error() : loop.error());
  if (auto listens = listener->run(std::format("LISTEN {}", outbox_name));
      !listens)
    return std::unexpected(listens.error());
  auto relayed = std::async(std::launch::async, [&] {
    inbox::expected<void> done;
    while (done && rows.handled() < rows.rows())
      done = listener->await_announcement(10s).and_then(
        [&] { return loop->drain(note_arrival(times, rows)); });
    return done;
  });
  auto committed = commit_records(route, times, rows);
  return relayed.get().and_then([&] { return committed; });
}

subject latency_by(std::string name, std::uint32_t connections,
                   const relay_route& route,
                   inbox::expected<void> (*run)(const relay_route&, tally&)) {
  return {.name = std::move(name),
          .connections = connections,
          .drain = [=](stopwatch&, tally& rows) { return run(route, rows); }};
}

std::vector<relay_route> relay_routes([[maybe_unused]] const options& given) {
  std::vector<relay_route> routes;
  [[maybe_unused]] const auto add = [&](const char* name,
                                        const std::string& url, auto open) {
    if (!url.empty())
      routes.push_back({.name = name,
                        .database_url = given.url,
                        .broker_url = url,
                        .open = open});
  };
#ifdef BENCH_REDIS
  add("redis", given.redis_url, open_redis);
#endif
#ifdef BENCH_NATS
  add("nats", given.nats_url, open_nats);
#endif
#ifdef BENCH_RABBITMQ
  add("rabbitmq", given.rabbitmq_url, open_rabbitmq);
#endif
  return routes;
}

} // namespace

std::vector<scenario> relay_scenarios(const std::shared_ptr<stage>& server,
                                      const options& given) {
  constexpr std::size_t backlog_factor = 5; // 100,000 records by default
  std::vector<scenario> all;
  for (const auto& route : relay_routes(given)) {
    const auto name = "postgres.relay." + route.name;
    all.push_back(
      {.name = name + ".backlog",
       .on = outbox_stage(server, route, backlog::without_keys),
       .subjects = {backlog_by_relays("inbox", route, 1, false),
                    backlog_by_relays("inbox, ordered", route, 1, true),
                    backlog_by_loop(route)},
       .rows_factor = backlog_factor});
    all.push_back({.name = name + ".ordered",
                   .on = outbox_stage(server, route, backlog::with_1000_keys),
                   .subjects = {backlog_by_relays("inbox", route, 2, true),
                                backlog_by_loop(route)},
                   .rows_factor = backlog_factor});
    all.push_back(
      {.name = name + ".latency",
       .on = outbox_stage(server, route, backlog::none),
       .subjects = {latency_by("inbox", 9, route, latency_by_relay),
                    latency_by("listen", 2, route, latency_by_loop)},
       .is_row_by_row = true,
       .most_rows = 300});
  }
  return all;
}

} // namespace bench
