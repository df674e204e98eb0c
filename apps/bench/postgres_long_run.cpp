// A steady load on the standard tables, for as long as one likes. It prints a
// line of CSV for each interval.

#include <algorithm>
#include <format>
#include <fstream>
#include <iostream>
#include <thread>

#include <unistd.h>

#include "inbox/actors/outbox.hpp"
#include "inbox/admin.hpp"
#include "inbox/delivery/handler_adapt.hpp"
#include "inbox/migrate.hpp"
#include "inbox/postgres/pool.hpp"
#include "inbox/transports/by_url.hpp"
#include "inbox/workflow.hpp"

#include "databases.hpp"
#include "library.hpp"
#include "postgres_link.hpp"

namespace bench {

namespace {

using namespace std::chrono_literals;
using std::chrono::steady_clock;
using fractional_seconds = std::chrono::duration<double>;

constexpr auto long_run_jobs = "inbox_bench_long.jobs";
constexpr auto long_run_outbox = "inbox_bench_long.outbox";
constexpr auto drop_long_run = "SET client_min_messages = warning; "
                               "DROP SCHEMA IF EXISTS inbox_bench_long CASCADE";
constexpr std::int64_t steady_rate = 2000;
/// The saturated load keeps so many jobs waiting, and adds them in batches.
constexpr std::int64_t saturated_backlog = 20'000;
constexpr std::int64_t saturated_batch = 500;

/// What the handlers have done. Thread-safe.
struct long_run_counts {
  std::atomic<std::int64_t> jobs{0};
  std::atomic<std::int64_t> workflows{0};
  std::mutex mutex;
  std::vector<double> delays; ///< in milliseconds, since the last line
};

/// A payload begins with the job's due time in microseconds. In the mixed load
/// every fiftieth job fails once; its delay is that of its first attempt.
inbox::outcome run_long_run_job(std::string_view payload,
                                const inbox::context& job, bool is_mixed,
                                long_run_counts& counts) {
  if (job.attempt() == 1U) {
    const inbox::time_point due{
      inbox::duration{std::stoll(std::string{payload.substr(0, 16)})}};
    const std::lock_guard lock{counts.mutex};
    counts.delays.push_back(
      1e3 * fractional_seconds{inbox::host_now() - due}.count());
    if (is_mixed && job.id().as_integer().value_or(0) % 50 == 0)
      return inbox::retry_after(1s);
  }
  ++counts.jobs;
  return inbox::ack();
}

inbox::workflow<> steps_around_sleep(inbox::steps& s, long_run_counts& counts) {
  const int one = co_await s.step("one", [] { return 1; });
  co_await s.sleep("rest", 1s);
  co_await s.step("two", [one] { return one + 1; });
  ++counts.workflows;
}

/// The mixed load has three priorities, and delays every tenth job.
std::string insert_jobs(std::int64_t first, std::int64_t last, bool is_mixed) {
  return std::format(
    "INSERT INTO {0} (queue, priority, run_at, payload) SELECT 'jobs', {3}, "
    "due, rpad((extract(epoch FROM due) * 1e6)::bigint::text, {5}, 'x') FROM "
    "(SELECT n, now() + {4} AS due FROM generate_series({1}, {2}) AS n) AS j;",
    long_run_jobs, first, last, is_mixed ? "n % 3" : "0",
    is_mixed ? "(n % 10 = 0)::int * interval '5 s'" : "'0 s'", payload_size);
}

/// One workflow for 20 jobs, and one message for 4, with 1,000 keys.
std::string insert_others(std::int64_t first, std::int64_t last) {
  return std::format(
    "INSERT INTO {0} (queue) SELECT 'flows' FROM generate_series({2}, {3}) AS "
    "n WHERE n % 20 = 0; INSERT INTO {1} (name, partition_key, payload) SELECT "
    "'{4}', n / 4 % 1000, repeat('x', {5}) FROM generate_series({2}, {3}) AS n "
    "WHERE n % 4 = 0",
    long_run_jobs, long_run_outbox, first, last, group_name, payload_size);
}

double resident_megabytes() {
  std::int64_t pages = 0;
  std::ifstream{"/proc/self/statm"} >> pages >> pages;
  return static_cast<double>(pages * sysconf(_SC_PAGESIZE)) / 1e6;
}

/// Prints the differences between readings of the counters.
class long_run_report {
public:
  long_run_report(pg_link& database, long_run_counts& counts)
    : database_{database}, counts_{counts} {
    std::cout << "seconds,snapshot,jobs_per_second,workflows_per_second,"
                 "messages_per_second,backlog,delay_p50_ms,delay_p99_ms,"
                 "tables_mb,log_bytes_per_job,pages_per_job,memory_mb\n";
  }

  inbox::expected<void> print(double seconds, bool has_snapshot,
                              std::int64_t added, double messages) {
    const auto read = database_.run(
      "SELECT pg_current_wal_insert_lsn() - '0/0', blks_hit + blks_read, "
      "(SELECT sum(pg_total_relation_size(oid)) FROM pg_class WHERE relkind = "
      "'r' AND relnamespace = 'inbox_bench_long'::regnamespace) FROM "
      "pg_stat_database WHERE datname = current_database()");
    if (!read)
      return std::unexpected(read.error());
    const auto cell = [&read](int column) {
      return std::stod(PQgetvalue(read->get(), 0, column));
    };
    const reading now{.seconds = seconds,
                      .jobs = static_cast<double>(counts_.jobs),
                      .workflows = static_cast<double>(counts_.workflows),
                      .messages = messages,
                      .log_bytes = cell(0),
                      .pages = cell(1)};
    if (const auto before = std::exchange(last_, now))
      print_line(*before, now, has_snapshot, added, cell(2));
    return {};
  }

private:
  struct reading {
    double seconds, jobs, workflows, messages, log_bytes, pages;
  };

  void print_line(const reading& before, const reading& now, bool has_snapshot,
                  std::int64_t added, double table_bytes) {
    const auto growth = [&](double reading::*part) {
      return now.*part - before.*part;
    };
    std::unique_lock lock{counts_.mutex};
    auto delays = std::exchange(counts_.delays, {});
    lock.unlock();
    std::ranges::sort(delays);
    const auto percentile = [&delays](std::size_t percent) {
      return delays.empty() ? 0 : delays[delays.size() * percent / 100];
    };
    const auto seconds = growth(&reading::seconds);
    const auto all = std::max(1.0, growth(&reading::jobs)
                                     + growth(&reading::workflows)
                                     + growth(&reading::messages));
    std::cout << std::format(
      "{:.0f},{:d},{:.0f},{:.0f},{:.0f},{:.0f},{:.0f},{:.0f},{:.0f},{:.0f},"
      "{:.1f},{:.1f}\n",
      now.seconds, has_snapshot, growth(&reading::jobs) / seconds,
      growth(&reading::workflows) / seconds,
      growth(&reading::messages) / seconds,
      static_cast<double>(added) - now.jobs, percentile(50), percentile(99),
      table_bytes / 1e6, growth(&reading::log_bytes) / all,
      growth(&reading::pages) / all, resident_megabytes())
              << std::flush;
  }

  pg_link& database_;
  long_run_counts& counts_;
  std::optional<reading> last_;
};

/// Only `keep_finished` and `workers` differ from the defaults.
void serve_long_run(inbox::service& service, const options& given,
                    long_run_counts& counts) {
  const bool is_mixed = given.load == "mixed";
  const inbox::subscription_settings settings{.workers = 4,
                                              .keep_finished = 1min};
  service.serve(inbox::standard_queue("jobs", settings, long_run_jobs),
                inbox::adapt([is_mixed, &counts](std::string_view payload,
                                                 inbox::context& job) {
                  return run_long_run_job(payload, job, is_mixed, counts);
                }));
  if (is_mixed)
    service.serve(inbox::standard_queue("flows", settings, long_run_jobs),
                  [&counts](std::string_view, inbox::steps& s) {
                    return steps_around_sleep(s, counts);
                  });
}

double messages_sent(const inbox::service& service) {
  const auto relays = service.snapshot().relays;
  return relays.empty() ? 0 : static_cast<double>(relays.front().confirmed);
}

/// @returns how many jobs have been added after this call.
inbox::expected<std::int64_t> produce(pg_link& database, const options& given,
                                      double seconds, std::int64_t added,
                                      std::int64_t handled) {
  const bool is_mixed = given.load == "mixed";
  auto wanted = static_cast<std::int64_t>(seconds * steady_rate);
  if (given.load == "saturated")
    wanted = added
             + (added - handled < saturated_backlog ? saturated_batch : 0);
  if (given.load != "saturated" || wanted == added)
    std::this_thread::sleep_for(10ms);
  if (wanted == added)
    return added;
  return database
    .run(insert_jobs(added + 1, wanted, is_mixed)
         + (is_mixed ? insert_others(added + 1, wanted) : ""))
    .transform([wanted](const pg_result&) { return wanted; });
}

inbox::expected<void> feed_long_run(pg_link& database, const options& given,
                                    const inbox::service& service,
                                    long_run_counts& counts) {
  constexpr std::uint32_t lines = 60;
  auto holder = pg_link::open(given.url);
  if (!holder)
    return std::unexpected(holder.error());
  long_run_report report{database, counts};
  const auto begun = steady_clock::now();
  const auto seconds = [begun] {
    return fractional_seconds{steady_clock::now() - begun}.count();
  };
  inbox::expected<std::int64_t> added = 0;
  bool was_held = false;
  auto done = report.print(0, false, 0, 0);
  for (std::uint32_t line = 0; done && line < lines; ++line) {
    const bool holds = given.load != "saturated" && line / (lines / 3) == 1;
    if (std::exchange(was_held, holds) != holds)
      if (const auto changed = holder->run(
            holds ? "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1"
                  : "ROLLBACK");
          !changed)
        return std::unexpected(changed.error());
    while (added && seconds() * lines < (line + 1.0) * given.long_run_seconds)
      added = produce(database, given, seconds(), *added, counts.jobs);
    done = added.and_then([&](std::int64_t jobs) {
      return report.print(seconds(), holds, jobs, messages_sent(service));
    });
  }
  return done;
}

} // namespace

inbox::expected<void> postgres_long_run(const options& given) {
  auto database = pg_link::open(given.url);
  if (!database)
    return std::unexpected(database.error());
  const auto pool = inbox::postgres::pool(given.url);
  long_run_counts counts;
  inbox::service service{pool};
  inbox::outbox box{pool};
  serve_long_run(service, given, counts);
  if (given.load == "mixed") {
    box.track(std::string{group_name}, inbox::standard_outbox(long_run_outbox))
      .relay_to(inbox::make_sink(given.redis_url));
    service.use(box);
  }
  return database
    ->run(std::string{drop_long_run} + "; CREATE SCHEMA inbox_bench_long")
    .and_then([&](const auto&) { return inbox::migrate(pool, long_run_jobs); })
    .and_then(
      [&](const auto&) { return inbox::create_outbox(pool, long_run_outbox); })
    .and_then([&] { return service.start(); })
    .and_then([&] { return feed_long_run(*database, given, service, counts); })
    .and_then([&] { return service.stop(); })
    .and_then([&] { return database->run(drop_long_run); })
    .transform([](const pg_result&) {});
}

} // namespace bench
