// An outbox beside the same statements on libpq: messages that are recorded and
// sent, records that are looked up and marked, and a backlog that is relayed.

#include <array>
#include <atomic>
#include <thread>

#include "databases.hpp"
#include "inbox/actors/outbox.hpp"
#include "inbox/memory/broker.hpp"
#include "inbox/postgres/dialect.hpp"
#include "inbox/postgres/pool.hpp"
#include "postgres_link.hpp"
#include "postgres_records.hpp"

namespace bench {

namespace {

using namespace std::chrono_literals;
using inbox::processed;

constexpr std::uint32_t workers = 4;
/// Runs `work` for the rows 1..n, by several threads.
inbox::expected<void> for_each_row(
  std::uint32_t threads, tally& rows,
  const std::function<inbox::expected<void>(std::uint32_t thread,
                                            std::int64_t row)>& work) {
  std::atomic<std::int64_t> next{0};
  std::vector<inbox::expected<void>> results(threads);
  {
    std::vector<std::jthread> all;
    for (std::uint32_t t = 0; t < threads; ++t)
      all.emplace_back([&, t] {
        for (auto row = ++next; row <= static_cast<std::int64_t>(rows.rows());
             row = ++next)
          if (results[t] = work(t, row); !results[t])
            return;
      });
  }
  for (auto& result : results)
    if (!result)
      return result;
  return {};
}

inbox::outbox outbox_over(const std::string& url, inbox::outbox_settings how) {
  const bool is_relayed = how.relay;
  how.connections = workers;
  inbox::outbox box{inbox::postgres::pool(url, {.size = workers}),
                    std::move(how)};
  box.track(std::string{group_name}, bench_records(is_relayed));
  return box;
}

const std::string payload(payload_size, 'x');

inbox::expected<void> publish(const std::string& url, stopwatch& watch,
                              tally& rows) {
  const inbox::memory::broker bus;
  const auto out = outbox_over(url, {}).wrap(bus.as_publisher());
  watch.start();
  return for_each_row(workers, rows, [&](std::uint32_t, std::int64_t row) {
    return out(inbox::outgoing{std::string{group_name}, payload})
      .transform([&rows, row] { rows.mark(row); });
  });
}

using texts = std::vector<const char*>;

/// Connections with these statements, prepared by number.
inbox::expected<std::vector<pg_link>>
open_links(const std::string& url, const std::vector<std::string>& statements) {
  std::vector<pg_link> all;
  for (std::uint32_t i = 0; i < workers; ++i) {
    auto link = pg_link::open(url);
    if (!link)
      return std::unexpected(link.error());
    for (std::size_t n = 0; n < statements.size(); ++n)
      if (auto ok = link->prepare(std::to_string(n).c_str(), statements[n]);
          !ok)
        return std::unexpected(ok.error());
    all.push_back(std::move(*link));
  }
  return all;
}

inbox::expected<void> raw_publish(const std::string& url, stopwatch& watch,
                                  tally& rows) {
  auto links = open_links(url,
                          {"INSERT INTO inbox_bench_records (name, payload) "
                           "VALUES ($1, $2) RETURNING id"});
  if (!links)
    return std::unexpected(links.error());
  watch.start();
  return for_each_row(workers, rows, [&](std::uint32_t t, std::int64_t row) {
    const std::array<const char*, 2> with{group_name.data(), payload.c_str()};
    return (*links)[t].run_prepared("0", with).transform(
      [&](const pg_result&) { rows.mark(row); });
  });
}

/// Deliveries of messages whose records are there.
inbox::expected<void> deliver(const std::string& url, stopwatch& watch,
                              tally& rows) {
  const inbox::memory::broker bus;
  inbox::service consumer{bus};
  auto box = outbox_over(url, {.republished = {}, .republish_at_most = 0s});
  consumer.use(box);
  consumer.serve(std::string{group_name},
                 [&rows](std::span<const std::byte>, inbox::context& about) {
                   rows.mark(std::stoll(about.headers()->at("x-outbox-id")));
                 },
                 {.workers = workers});
  if (auto started = consumer.start(); !started)
    return started;
  const auto out = bus.as_publisher();
  watch.start();
  for (std::size_t id = 1; id <= rows.rows(); ++id)
    if (auto sent = out(inbox::outgoing{std::string{group_name},
                                        payload,
                                        {{"x-outbox-id", std::to_string(id)}}});
        !sent)
      return sent;
  if (!rows.wait_for_all(10min))
    return inbox::refuse(inbox::errc::timed_out, "not all were handled");
  auto stopped = consumer.stop(); // once the last record is marked
  watch.stop();
  return stopped;
}

inbox::expected<void> raw_deliver(const std::string& url, stopwatch& watch,
                                  tally& rows) {
  const auto by = inbox::postgres::dialect{}.records(bench_records(false));
  if (!by)
    return std::unexpected(by.error());
  auto links = open_links(
    url, {by->state.text, "UPDATE inbox_bench_records SET processed_at = "
                          "now() WHERE id = $1 AND processed_at IS NULL"});
  if (!links)
    return std::unexpected(links.error());
  watch.start();
  return for_each_row(workers, rows, [&](std::uint32_t t, std::int64_t row) {
    const auto id = std::to_string(row);
    const std::array<const char*, 1> with{id.c_str()};
    auto& on = (*links)[t];
    return on.run_prepared("0", with)
      .and_then([&](const pg_result&) { return on.run_prepared("1", with); })
      .transform([&](const pg_result&) { rows.mark(row); });
  });
}

/// Two services that share a backlog.
inbox::expected<void> relay(const std::string& url, stopwatch& watch,
                            tally& rows) {
  const inbox::memory::broker nowhere;
  std::vector<std::unique_ptr<inbox::service>> both;
  for (int i = 0; i < 2; ++i) {
    auto& one = both.emplace_back(std::make_unique<inbox::service>(nowhere));
    one->use(outbox_over(url, {.when = processed::when_sent, .relay = true}));
    one->layer([&rows](const inbox::outgoing& message,
                       const inbox::publisher&) -> inbox::expected<void> {
      rows.mark(std::stoll(message.headers.at("x-outbox-id")));
      return {};
    });
  }
  watch.start();
  for (auto& one : both)
    if (auto started = one->start(); !started)
      return started;
  if (!rows.wait_for_all(10min))
    return inbox::refuse(inbox::errc::timed_out, "not all were sent");
  for (auto& one : both)
    if (auto stopped = one->stop(); !stopped)
      return stopped;
  watch.stop();
  return {};
}

inbox::expected<void> raw_relay(const std::string& url, stopwatch& watch,
                                tally& rows) {
  std::array<inbox::expected<void>, 2> results;
  watch.start();
  const auto work = [&]() -> inbox::expected<void> {
    auto on = pg_link::open(url);
    if (!on)
      return std::unexpected(on.error());
    while (true) {
      const auto found = on->run(
        "BEGIN; SELECT id, payload FROM "
        "inbox_bench_records WHERE name = 'bench' AND "
        "processed_at IS NULL ORDER BY due, id LIMIT 100 "
        "FOR UPDATE SKIP LOCKED");
      if (!found)
        return std::unexpected(found.error());
      std::string ids;
      for (int i = 0; i < PQntuples(found->get()); ++i) {
        ids += (i > 0 ? "," : "") + std::string{PQgetvalue(found->get(), i, 0)};
        rows.mark(std::atoll(PQgetvalue(found->get(), i, 0)));
      }
      const auto done = on->run(
        ids.empty() ? "COMMIT"
                    : "UPDATE inbox_bench_records SET processed_at = now() "
                      "WHERE id IN ("
                        + ids + "); COMMIT");
      if (!done)
        return std::unexpected(done.error());
      if (ids.empty())
        return {};
    }
  };
  {
    std::jthread other{[&] { results[1] = work(); }};
    results[0] = work();
  }
  watch.stop();
  return results[0] ? results[1] : results[0];
}

using outbox_drain = inbox::expected<void> (*)(const std::string&, stopwatch&,
                                               tally&);

subject by(std::string name, std::uint32_t connections, const std::string& url,
           outbox_drain run) {
  return {std::move(name), connections,
          [url, run](stopwatch& watch, tally& rows) {
            return run(url, watch, rows);
          }};
}

} // namespace

inbox::expected<std::vector<scenario>>
postgres_outbox_scenarios(const std::shared_ptr<stage>& tells,
                          const std::string& url) {
  const auto empty = open_records(tells, url, false);
  const auto full = open_records(tells, url, true);
  if (!empty || !full)
    return std::unexpected((empty ? full : empty).error());
  return std::vector<scenario>{
    {"postgres.outbox.publish",
     *empty,
     {by("inbox", workers, url, publish),
      by("insert", workers, url, raw_publish)},
     true},
    {"postgres.outbox.delivery",
     *full,
     {by("inbox", workers, url, deliver),
      by("select, update", workers, url, raw_deliver)},
     true},
    {"postgres.outbox.relay",
     *full,
     {by("inbox", 2, url, relay), by("hundreds", 2, url, raw_relay)}}};
}

} // namespace bench
