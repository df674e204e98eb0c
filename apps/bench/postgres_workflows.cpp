#include <fmt/format.h>

#include "inbox/postgres/pool.hpp"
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
    return tl::make_unexpected(link.error());
  for (const auto& text : statements)
    if (const auto done = link->run(text); !done)
      return tl::make_unexpected(done.error());
  return {};
}

inbox::workflow<> three_steps(inbox::steps& s, tally& rows) {
  const int one = co_await s.step("one", [] { return 1; });
  const int two = co_await s.step("two", [one] { return one + 1; });
  co_await s.step("three", [two] { return two + 1; });
  rows.mark(*s.job().id().as_integer());
}

subject workflow_subject(const std::string& url, std::uint32_t prefetch) {
  return {.name = fmt::format("inbox, prefetch {}", prefetch),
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
    {fmt::format(
       "WITH jobs AS (INSERT INTO {} (queue, run_at, run_id) SELECT '{}', "
       "now() + interval '1 day', md5(random()::text) FROM generate_series(1, "
       "{}) RETURNING run_id, (extract(epoch FROM run_at) * 1e6)::bigint AS "
       "due) INSERT INTO inbox_bench_standard.inbox_steps (run_id, kind, name, "
       "state, position, "
       "started_at, due_at) SELECT run_id, 'sleep', 'a day', 'waiting', 1, due "
       "- 86400000000, due FROM jobs",
       workflow_bench_table, group_name, count),
     fmt::format("VACUUM (ANALYZE) {}", workflow_bench_table)});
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
                  url, {fmt::format("DELETE FROM {} WHERE run_id IS NOT NULL",
                                    workflow_bench_table)});
              });
          }};
}

} // namespace

std::vector<scenario> postgres_workflow_scenarios(std::shared_ptr<stage> table,
                                                  const std::string& url) {
  return {{.name = "postgres.workflows",
           .on = table,
           .subjects = {workflow_subject(url, 100), workflow_subject(url, 500)},
           .most_rows = 30'000},
          {.name = "postgres.sleeping_workflows",
           .on = table,
           .subjects = {busy_subject("inbox, beside 100,000 sleeping", url,
                                     sleeping_workflows),
                        busy_subject("inbox, alone", url, 0)}}};
}

} // namespace bench
