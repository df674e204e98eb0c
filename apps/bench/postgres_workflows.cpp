#include <format>
#include <iostream>
#include <thread>

#include "inbox/postgres/jobs.hpp"
#include "inbox/workflow.hpp"

#include "databases.hpp"
#include "library.hpp"
#include "postgres_link.hpp"

namespace bench {

namespace {

/// The table that the standard scenario's stage fills.
constexpr auto workflow_bench_table = "inbox_bench_standard.jobs";
constexpr std::size_t sleeping_workflows = 100'000;

inbox::expected<inbox::subscription> bench_queue(std::uint32_t prefetch) {
  return inbox::standard_queue(std::string{group_name},
                               {.workers = 2, .prefetch = prefetch},
                               workflow_bench_table);
}

inbox::expected<void> run_all(const std::string& url,
                              std::initializer_list<std::string> statements) {
  auto link = pg_link::open(url);
  if (!link)
    return std::unexpected(link.error());
  for (const auto& text : statements)
    if (const auto done = link->run(text); !done)
      return std::unexpected(done.error());
  return {};
}

inbox::workflow<> three_steps(inbox::steps& s, tally& rows) {
  const int one = co_await s.step("one", [] { return 1; });
  const int two = co_await s.step("two", [one] { return one + 1; });
  co_await s.step("three", [two] { return two + 1; });
  rows.mark(*s.job().id().as_integer());
}

subject workflow_subject(const std::string& url, std::uint32_t prefetch) {
  return {.name = std::format("inbox, prefetch {}", prefetch),
          .connections = inbox::postgres::pool_settings{}.size,
          .drain = [url, prefetch](stopwatch& watch, tally& rows) {
            inbox::service service{inbox::postgres::pool(url)};
            service.serve(bench_queue(prefetch),
                          [&rows](std::string_view, inbox::steps& s) {
                            return three_steps(s, rows);
                          });
            return drain(service, watch, rows);
          }};
}

/// Writes what a workflow leaves that sleeps for a day, in the busy queue.
inbox::expected<void> add_sleepers(const std::string& url, std::size_t count) {
  return run_all(
    url,
    {std::format(
       "WITH jobs AS (INSERT INTO {} (queue, run_at, run_id) SELECT '{}', "
       "now() + interval '1 day', md5(random()::text) FROM generate_series(1, "
       "{}) RETURNING run_id, (extract(epoch FROM run_at) * 1e6)::bigint AS "
       "due) INSERT INTO inbox_bench_standard.inbox_steps (run_id, kind, name, "
       "state, position, "
       "started_at, due_at) SELECT run_id, 'sleep', 'a day', 'waiting', 1, due "
       "- 86400000000, due FROM jobs",
       workflow_bench_table, group_name, count),
     std::format("VACUUM (ANALYZE) {}", workflow_bench_table)});
}

subject busy_subject(std::string name, const std::string& url,
                     std::size_t sleepers) {
  return {.name = std::move(name),
          .connections = inbox::postgres::pool_settings{}.size,
          .drain = [url, sleepers](stopwatch& watch, tally& rows) {
            inbox::service service{inbox::postgres::pool(url)};
            serve_rows(service, bench_queue(100), rows);
            return add_sleepers(url, sleepers)
              .and_then([&] { return drain(service, watch, rows); })
              .and_then([&url] {
                return run_all(
                  url, {std::format("DELETE FROM {} WHERE run_id IS NOT NULL",
                                    workflow_bench_table)});
              });
          }};
}

inbox::workflow<> read_and_restart(inbox::steps& s, tally& rows) {
  rows.mark(co_await s.receive<std::int64_t>("next", "events"));
  co_await s.restart("");
}

struct mail_load {
  std::size_t actors = 1000;
  /// Requests wait in the queue "inbox.signals" as the watch starts.
  bool is_by_insert = false;
  /// Otherwise the messages wait in the mailboxes by then.
  bool sends_meanwhile = false;
};

/// Sends the numbers from 1 on, with a commit for each thousand.
inbox::expected<void> send_numbers(const std::string& url,
                                   const mail_load& load, std::size_t count,
                                   const tally& rows) {
  const inbox::job_queue<std::string> queue{"actors", workflow_bench_table};
  pqxx::connection sender{url};
  auto lap = std::chrono::steady_clock::now();
  for (std::size_t sent = 0; sent < count;) {
    pqxx::work transaction{sender};
    for (const auto end = std::min(count, sent + 1000); sent < end; ++sent)
      if (const auto done = send_message(
            transaction, queue,
            inbox::by_key{std::to_string(sent % load.actors)}, "events",
            sent + 1, {.start = ""});
          !done)
        return std::unexpected(done.error());
    if (load.sends_meanwhile && sent % 20'000 == 0) {
      const auto now = std::chrono::steady_clock::now();
      std::cerr << std::format(
        "{} messages; the last 20,000 took {:.1f} s; {} rows are stored\n",
        sent,
        std::chrono::duration<double>{now - std::exchange(lap, now)}.count(),
        transaction
          .exec1("SELECT (SELECT count(*) FROM "
                 "inbox_bench_standard.inbox_messages) + "
                 "count(*) FROM inbox_bench_standard.inbox_steps")[0]
          .as<int>());
    }
    transaction.commit();
    // A sender that never lets go of the job's row keeps it from being claimed.
    while (load.sends_meanwhile && rows.handled() < sent)
      std::this_thread::sleep_for(std::chrono::milliseconds{1});
  }
  return {};
}

inbox::expected<void> read_mail(const std::string& url, const mail_load& load,
                                stopwatch& watch, tally& rows) {
  const auto clear = std::format("TRUNCATE {}", workflow_bench_table);
  inbox::service service{inbox::postgres::pool(url)};
  service.serve(
    inbox::standard_queue(
      "actors",
      {.workers = 2,
       .poll_interval = std::chrono::milliseconds{load.sends_meanwhile ? 10
                                                                       : 1000}},
      workflow_bench_table),
    [&rows](std::string_view, inbox::steps& s) {
      return read_and_restart(s, rows);
    });
  const auto fill = [&] {
    if (!load.is_by_insert)
      return send_numbers(url, load, load.sends_meanwhile ? 0 : rows.rows(),
                          rows);
    return run_all(
      url,
      {std::format("INSERT INTO {0} (queue, partition_key, payload) SELECT "
                   "'inbox.signals', n % {1}, "
                   "json_build_object('queue', 'actors', 'key', (n % "
                   "{1})::text, 'topic', 'events', "
                   "'value', n, 'start', '') FROM generate_series(1, {2}) AS n",
                   workflow_bench_table, load.actors, rows.rows())});
  };
  return run_all(url, {clear})
    .and_then(fill)
    .and_then([&] { return service.start(); })
    .and_then([&] {
      watch.start();
      return send_numbers(url, load, load.sends_meanwhile ? rows.rows() : 0,
                          rows);
    })
    .and_then([&]() -> inbox::expected<void> {
      if (!rows.wait_for_all(std::chrono::minutes{10}))
        return inbox::refuse(inbox::errc::timed_out, "messages were not read");
      return service.stop().transform([&watch] { watch.stop(); });
    })
    .and_then([&] { return run_all(url, {clear}); });
}

subject mail_subject(std::string name, const std::string& url,
                     const mail_load& load) {
  return {.name = std::move(name),
          .connections = inbox::postgres::pool_settings{}.size,
          .drain = std::bind_front(read_mail, url, load)};
}

} // namespace

std::vector<scenario> postgres_workflow_scenarios(std::shared_ptr<stage> table,
                                                  const std::string& url) {
  return {{.name = "postgres.workflows",
           .on = table,
           .subjects = {workflow_subject(url, 100), workflow_subject(url, 500)},
           .most_rows = 30'000},
          {.name = "postgres.actors",
           .on = table,
           .subjects = {mail_subject("inbox, from mailboxes", url, {}),
                        workflow_subject(url, 100),
                        mail_subject("inbox, from INSERTs", url,
                                     {.is_by_insert = true})},
           .most_rows = 10'000},
          {.name = "postgres.one_actor",
           .on = table,
           .subjects = {mail_subject("inbox", url,
                                     {.actors = 1, .sends_meanwhile = true})},
           .is_row_by_row = true,
           .most_rows = 100'000},
          {.name = "postgres.sleeping_workflows",
           .on = table,
           .subjects = {busy_subject("inbox, beside 100,000 sleeping", url,
                                     sleeping_workflows),
                        busy_subject("inbox, alone", url, 0)}}};
}

} // namespace bench
