// Counts the statements of two services while every key of their queue waits
// for its rate limit.
#include <format>
#include <iostream>

#include "inbox/admin.hpp"
#include "inbox/delivery/handler_adapt.hpp"
#include "inbox/postgres/pool.hpp"

#include "databases.hpp"
#include "library.hpp"
#include "postgres_link.hpp"

namespace bench {

namespace {

/// Gives each job of the stage its own key, and each key a second job.
constexpr auto waiting_keys_setup
  = "SET search_path = inbox_bench_standard, public; "
    "SET pg_stat_statements.track = none; "
    "CREATE EXTENSION IF NOT EXISTS pg_stat_statements; "
    "UPDATE jobs SET partition_key = id; "
    "INSERT INTO jobs (queue, partition_key) SELECT queue, id FROM jobs "
    "ORDER BY id; ANALYZE jobs";

/// Tracking is off by default, because it would slow the other scenarios.
inbox::pool tracked_pool(const std::string& url) {
  return inbox::postgres::pool(
    std::format("{}{}options=-cpg_stat_statements.track%3Dtop", url,
                url.find('?') == std::string::npos ? '?' : '&'));
}

inbox::expected<double> statements_after(pg_link& link, int seconds) {
  return link
    .run(std::format("SELECT pg_sleep({}); SELECT sum(calls) FROM "
                     "pg_stat_statements",
                     seconds))
    .transform([](const pg_result& sum) {
      return std::strtod(PQgetvalue(sum.get(), 0, 0), nullptr);
    });
}

/// The first interval includes the work of finding that the keys have to wait.
inbox::expected<void> print_statement_rates(pg_link& link, std::size_t keys) {
  constexpr int interval = 5;
  auto before = statements_after(link, 0);
  for (int from = 0; before && from < 3 * interval; from += interval) {
    auto after = statements_after(link, interval);
    if (after)
      std::cerr << std::format("statements a second for each service: {:.1f} "
                               "({} keys, seconds {} to {})\n",
                               (*after - *before) / interval / 2, keys, from,
                               from + interval);
    before = std::move(after);
  }
  return before.transform([](double) {});
}

/// Counts keys instead of jobs, so a key that stops waiting shows as a repeat.
inbox::expected<void> serve_until_keys_wait(const std::string& url,
                                            pg_link& link, stopwatch& watch,
                                            tally& keys) {
  const auto queue = inbox::standard_queue(
    std::string{group_name}, {.most_a_minute = 1}, "inbox_bench_standard.jobs");
  auto done = queue.and_then([&url](const inbox::subscription& limited) {
    return inbox::admin{inbox::postgres::pool(url)}.create_tables(limited);
  });
  inbox::service first{tracked_pool(url)};
  inbox::service second{tracked_pool(url)};
  for (auto* service : {&first, &second}) {
    service->serve(
      queue, inbox::adapt([&keys](std::string_view, inbox::context& job) {
        const auto id = job.id().as_integer().value_or(0);
        keys.mark(1 + (id % static_cast<std::int64_t>(keys.rows())));
      }));
    done = done.and_then([service] { return service->start(); });
  }
  if (done && !keys.wait_for_all(std::chrono::seconds{45}))
    return inbox::refuse(inbox::errc::timed_out,
                         std::format("only {} of {} keys started a job in time",
                                     keys.handled(), keys.rows()));
  watch.stop();
  return done.and_then([&] { return print_statement_rates(link, keys.rows()); })
    .and_then([&first] { return first.stop(); })
    .and_then([&second] { return second.stop(); });
}

inbox::expected<void> measure_waiting_keys(const std::string& url,
                                           stopwatch& watch, tally& keys) {
  return pg_link::open(url).and_then([&](pg_link link) {
    return link.run(waiting_keys_setup)
      .and_then([&](const pg_result&) {
        return serve_until_keys_wait(url, link, watch, keys);
      })
      .and_then([&link] { return link.run("TRUNCATE jobs"); })
      .transform([](const pg_result&) {});
  });
}

} // namespace

std::vector<scenario>
postgres_waiting_key_scenarios(const std::shared_ptr<stage>& table,
                               const std::string& url) {
  auto link = pg_link::open(url);
  if (!link || !link->run("SHOW pg_stat_statements.max"))
    return {};
  const auto with_keys = [&](std::size_t keys) -> scenario {
    return {
      .name = std::format("postgres.waiting.keys_{}", keys),
      .on = table,
      .subjects = {{.name = "inbox, two services",
                    .connections = 2 * inbox::postgres::pool_settings{}.size,
                    .drain = std::bind_front(measure_waiting_keys, url)}},
      .most_rows = keys,
      .rows_factor = keys};
  };
  return {with_keys(1'000), with_keys(30'000)};
}

} // namespace bench
