// Fair turns and limits, on the standard table. Each subject refills the table,
// and prints the pages that the server touched for each job.
#include <algorithm>
#include <format>
#include <iostream>
#include <semaphore>
#include <thread>

#include "inbox/admin.hpp"
#include "inbox/delivery/handler_adapt.hpp"
#include "inbox/postgres/pool.hpp"

#include "databases.hpp"
#include "library.hpp"
#include "postgres_link.hpp"

namespace bench {

namespace {

constexpr auto fair_bench_table = "inbox_bench_standard.jobs";

struct keyed_load {
  inbox::subscription_settings settings{.workers = 4, .fair_by_key = true};
  int keys = 1;
  std::size_t delayed_per_job = 0;
  bool has_old_snapshot = false;
  /// Jobs of one more key, which come first. They have no payload.
  std::size_t busy_key_jobs = 0;
};

inbox::expected<inbox::subscription>
indexed_queue(const std::string& url, const inbox::subscription_settings& how) {
  return inbox::standard_queue(std::string{group_name}, how, fair_bench_table)
    .and_then([&url](const inbox::subscription& queue) {
      return inbox::admin{inbox::postgres::pool(url)}
        .create_tables(queue)
        .transform([&queue] { return queue; });
    });
}

/// The first `due` of the jobs are due, and get the ids from 1 on.
inbox::expected<pg_result> fill_keys(pg_link& link, const keyed_load& load,
                                     std::size_t due) {
  return link
    .run(std::format(
      "TRUNCATE {0} RESTART IDENTITY; INSERT INTO {0} (queue, payload, "
      "partition_key, run_at) SELECT '{1}', repeat('x', {2}), 'tenant-' || n % "
      "{3}, now() + (n > {4})::int * interval '1 day' FROM generate_series(1, "
      "{5}) AS n; INSERT INTO {0} (queue, partition_key, run_at) SELECT '{1}', "
      "'busy', now() - interval '1 hour' FROM generate_series(1, {6})",
      fair_bench_table, group_name, payload_size, load.keys, due,
      due * (1 + load.delayed_per_job), load.busy_key_jobs))
    .and_then([&link](const pg_result&) {
      return link.run(std::format("VACUUM (ANALYZE) {}", fair_bench_table));
    });
}

/// Other connections report their counts as they end.
inbox::expected<double> pages_touched(pg_link& link) {
  return link.run("SELECT pg_sleep(0.05), pg_stat_force_next_flush()")
    .and_then([&link](const pg_result&) {
      return link.run("SELECT blks_hit + blks_read FROM pg_stat_database "
                      "WHERE datname = current_database()");
    })
    .transform([](const pg_result& sum) {
      return std::stod(PQgetvalue(sum.get(), 0, 0));
    });
}

inbox::expected<void> drain_keys(const std::string& name,
                                 const std::string& url, const keyed_load& load,
                                 stopwatch& watch, tally& rows) {
  auto link = pg_link::open(url);
  auto holder = pg_link::open(url);
  if (!link || !holder)
    return std::unexpected((link ? holder : link).error());
  const auto queue = indexed_queue(url, load.settings);
  const auto before
    = fill_keys(*link, load, rows.rows())
        .and_then([&](const pg_result&) {
          return holder->run(
            load.has_old_snapshot
              ? "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1"
              : "SELECT 1");
        })
        .and_then([&](const pg_result&) { return pages_touched(*link); });
  return before
    .and_then([&](double) {
      inbox::service service{inbox::postgres::pool(url)};
      service.serve(queue,
                    inbox::adapt([&rows](std::span<const std::byte> payload,
                                         inbox::context& job) {
                      if (!payload.empty())
                        rows.mark(job.id().as_integer().value_or(0));
                    }));
      return drain(service, watch, rows);
    })
    .and_then([&] { return pages_touched(*link); })
    .and_then([&](double after) {
      std::cerr << std::format(
        "pages for each job: {:.1f} ({})\n",
        (after - *before) / static_cast<double>(rows.rows()), name);
      return link->run(
        std::format("DELETE FROM {} WHERE run_at > now() OR payload = ''",
                    fair_bench_table));
    })
    .transform([](const pg_result&) {});
}

subject keyed_subject(const std::string& name, const std::string& url,
                      const keyed_load& load) {
  return {.name = name,
          .connections = inbox::postgres::pool_settings{}.size,
          .drain = std::bind_front(drain_keys, name, url, load)};
}

/// Makes the stage's jobs due one by one, each with a key of its own, behind a
/// million jobs of 1 ms.
inbox::expected<void> overtake(const std::string& url, stopwatch& watch,
                               tally& rows) {
  using std::chrono::steady_clock;
  auto link = pg_link::open(url);
  if (!link)
    return std::unexpected(link.error());
  const auto run = [&link](const std::string& text) {
    return link->run(text).transform([](const pg_result&) {});
  };
  std::counting_semaphore<> started{0};
  inbox::service service{inbox::postgres::pool(url)};
  auto done = run(std::format(
    "UPDATE {0} SET run_at = now() + interval '1 day', partition_key = id; "
    "INSERT INTO {0} (queue, partition_key) SELECT '{1}', 'large' FROM "
    "generate_series(1, 1000000); ANALYZE {0}",
    fair_bench_table, group_name));
  service.serve(
    indexed_queue(url, keyed_load{}.settings),
    inbox::adapt([&](std::string_view payload, inbox::context& job) {
      if (payload.empty())
        return std::this_thread::sleep_for(std::chrono::milliseconds{1});
      rows.mark(job.id().as_integer().value_or(0));
      started.release();
    }));
  done = done.and_then([&service] { return service.start(); });
  watch.start();
  for (std::size_t id = 1; done && id <= rows.rows(); ++id) {
    done = run(std::format("UPDATE {} SET run_at = now() WHERE id = {}",
                           fair_bench_table, id));
    const auto due = steady_clock::now();
    if (done && !started.try_acquire_for(std::chrono::minutes{1}))
      return inbox::refuse(inbox::errc::timed_out, "the job did not overtake");
    rows.note(std::chrono::ceil<inbox::duration>(steady_clock::now() - due));
  }
  watch.stop();
  return done.and_then([&service] { return service.stop(); }).and_then([&] {
    return run(
      std::format("DELETE FROM {} WHERE payload = ''", fair_bench_table));
  });
}

scenario fair_scenario(const std::shared_ptr<stage>& table,
                       const std::string& url, int keys) {
  return {
    .name = std::format("postgres.fair.keys_{}", keys),
    .on = table,
    .subjects = {keyed_subject("inbox, fair", url, {.keys = keys}),
                 keyed_subject("inbox, plain", url,
                               {.settings = {.workers = 4}, .keys = keys}),
                 keyed_subject("inbox, fair, old snapshot", url,
                               {.keys = keys, .has_old_snapshot = true}),
                 keyed_subject("inbox, fair, 3 in 4 delayed", url,
                               {.keys = keys, .delayed_per_job = 3})},
    .rows_factor = 5};
}

/// No key has enough jobs to reach the limit. The stage drops its schema, and
/// with it `inbox_rates`, after each drain.
keyed_load rate_limited_load(std::size_t busy_key_jobs = 0) {
  return {.settings = {.workers = 4, .most_a_minute = 60},
          .keys = 100'000,
          .busy_key_jobs = busy_key_jobs};
}

scenario rate_scenario(const std::shared_ptr<stage>& table,
                       const std::string& url, bool is_quick) {
  const auto load = rate_limited_load();
  return {.name = "postgres.rate.many_keys",
          .on = table,
          .subjects = {keyed_subject("inbox, rate limit", url, load),
                       keyed_subject("inbox, fair", url, {.keys = load.keys})},
          .rows_factor = is_quick ? 1U : 5U};
}

scenario busy_key_scenario(const std::shared_ptr<stage>& table,
                           const std::string& url) {
  return {.name = "postgres.rate.busy_key",
          .on = table,
          .subjects = {keyed_subject("inbox, one key at its limit", url,
                                     rate_limited_load(10'000)),
                       keyed_subject("inbox, without that key", url,
                                     rate_limited_load())}};
}

} // namespace

std::vector<scenario>
postgres_fair_scenarios(const std::shared_ptr<stage>& table,
                        const std::string& url, bool is_quick) {
  std::vector all{
    fair_scenario(table, url, 1), fair_scenario(table, url, 10'000),
    scenario{.name = "postgres.fair.limit",
             .on = table,
             .subjects = {keyed_subject(
                            "inbox, most_at_once 8", url,
                            {.settings = {.workers = 8, .most_at_once = 8}}),
                          keyed_subject("inbox, no limit", url,
                                        {.settings = {.workers = 8}})},
             .rows_factor = 5}};
  all.push_back(rate_scenario(table, url, is_quick));
  all.push_back(busy_key_scenario(table, url));
  if (is_quick)
    return all;
  std::ranges::move(postgres_waiting_key_scenarios(table, url),
                    std::back_inserter(all));
  all.push_back(
    {.name = "postgres.fair.overtake",
     .on = table,
     .subjects = {{.name = "inbox", .drain = std::bind_front(overtake, url)}},
     .most_rows = 200});
  return all;
}

} // namespace bench
