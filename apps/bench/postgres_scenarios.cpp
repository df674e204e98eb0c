#include <algorithm>

#include "databases.hpp"
#include "inbox/postgres/dialect.hpp"
#include "inbox/postgres/pool.hpp"
#include "library.hpp"
#include "postgres_held.hpp"
#include "postgres_loops.hpp"
#include "postgres_stage.hpp"
#include "relay_stage.hpp"

namespace bench {

namespace {

/// A worker that holds a row keeps a session, and one stays free.
std::uint32_t sessions_for(const serving& how) {
  return how.form == inbox::form::lease ? 8 : how.workers + 1;
}

/// Two connections keep two cores busy with batches; single rows take more.
std::uint32_t raw_connections(const serving& how) {
  const auto batches = how.form == inbox::form::lease && how.prefetch > 1;
  return batches ? std::min(how.workers, std::uint32_t{2}) : how.workers;
}

std::string name_of(const serving& how, std::uint32_t fillfactor) {
  const auto ending = ".w" + std::to_string(how.workers) + ".ff"
                      + std::to_string(fillfactor);
  if (how.form == inbox::form::row_lock)
    return "postgres.row_lock" + ending;
  if (how.form == inbox::form::advisory)
    return "postgres.advisory" + ending;
  return "postgres.lease.k" + std::to_string(how.prefetch) + ending;
}

subject by_library(const std::string& url, const serving& how,
                   std::string name = "inbox") {
  const auto sessions = sessions_for(how);
  return {std::move(name), sessions, [=](stopwatch& watch, tally& rows) {
            const auto over = inbox::postgres::pool(url, {.size = sessions});
            return drain_by_library(over, how, watch, rows);
          }};
}

using raw = inbox::expected<void> (*)(const pg_loop&, stopwatch&, tally&);

subject by_loop(std::string name, raw run, pg_loop loop) {
  const auto connections = loop.connections;
  return {std::move(name), connections,
          [run, loop = std::move(loop)](stopwatch& watch, tally& rows) {
            return run(loop, watch, rows);
          }};
}

/// What the table allows without leases, a hundred rows at a time.
std::vector<subject> ceilings(pg_loop loop) {
  auto deleting = loop;
  deleting.claim = delete_rows(loop.rows);
  loop.claim = lock_rows(loop.rows);
  loop.ack = delete_locked();
  return {by_loop("rowlock_k", row_lock, loop),
          by_loop("ctek", ctek, deleting)};
}

std::vector<subject> lease_loops(const pg_loop& loop) {
  auto joined = loop;
  joined.ack = ack_by_unnest();
  std::vector<subject> all{
    by_loop("lease_fused", lease_fused_any, joined),
    by_loop("lease_fused_any", lease_fused_any, loop),
    by_loop("lease_fused_any_mark", lease_fused_any_mark, loop),
    by_loop("lease_batch", lease_batch, loop)};
  if (loop.rows == 100)
    std::ranges::move(ceilings(loop), std::back_inserter(all));
  return all;
}

std::vector<subject> row_lock_loops(const pg_loop& loop) {
  return {by_loop("rowlock_pipe1", row_lock_pipe1, loop),
          by_loop("rowlock", row_lock, loop)};
}

std::vector<subject> loops(const serving& how, const pg_loop& loop) {
  switch (how.form) {
    case inbox::form::lease: return lease_loops(loop);
    case inbox::form::row_lock: return row_lock_loops(loop);
    case inbox::form::advisory: break;
  }
  return {{"advisory", loop.connections, [=](stopwatch& watch, tally& rows) {
             return advisory(loop, watch, rows);
           }}};
}

/// A table of that shape, and how full its pages are made.
struct shape {
  std::shared_ptr<stage> on;
  std::uint32_t fillfactor;
};

inbox::expected<scenario> drain(const shape& in, const std::string& url,
                                const serving& how) {
  auto set = statements(inbox::postgres::dialect{}, how);
  if (!set)
    return std::unexpected(set.error());
  const auto is_lease = how.form == inbox::form::lease;
  const pg_loop loop{url, *set, raw_connections(how), how.prefetch};
  auto subjects = loops(how, loop);
  if (is_lease && how.prefetch == 100) {
    auto without = how;
    without.low_water_mark = false;
    subjects.insert(subjects.begin(),
                    by_library(url, without, "inbox, no mark"));
  }
  subjects.insert(subjects.begin(), by_library(url, how));
  return scenario{name_of(how, in.fillfactor), in.on, std::move(subjects),
                  !is_lease || how.prefetch == 1};
}

std::vector<serving> cases() {
  std::vector<serving> all;
  for (const std::uint32_t prefetch : {1, 10, 100, 1000})
    for (const std::uint32_t workers : {1, 4})
      all.push_back({inbox::form::lease, workers, prefetch});
  for (const std::uint32_t workers : {1, 4, 8})
    all.push_back({inbox::form::row_lock, workers, 1});
  for (const std::uint32_t workers : {1, 4})
    all.push_back({inbox::form::advisory, workers, 1});
  return all;
}

/// Batches of the lease form, and single rows of the other, under a snapshot
/// that somebody else holds.
inbox::expected<std::vector<scenario>> held(const shape& in,
                                            const std::string& url) {
  auto on = hold_snapshot(in.on, url);
  if (!on)
    return std::unexpected(on.error());
  std::vector<scenario> all;
  for (const auto& how : {serving{inbox::form::lease, 4, 100},
                          serving{inbox::form::row_lock, 4, 1}}) {
    auto made = drain({*on, in.fillfactor}, url, how);
    if (!made)
      return std::unexpected(made.error());
    made->name += ".held";
    all.push_back(std::move(*made));
  }
  return all;
}

/// Single rows that share a commit, a hundred at a time.
inbox::expected<scenario> shared_commits(const shape& in,
                                         const std::string& url) {
  const serving how{
    .form = inbox::form::row_lock, .workers = 4, .commit_every = 100};
  auto set = statements(inbox::postgres::dialect{}, how);
  if (!set)
    return std::unexpected(set.error());
  pg_loop loop{url, *set, 2, how.commit_every};
  loop.claim = lock_rows(loop.rows);
  loop.ack = delete_locked();
  return scenario{"postgres.row_lock.commit_every",
                  in.on,
                  {by_library(url, how), by_loop("rowlock_k", row_lock, loop)},
                  false};
}

/// Of each kind a million with the usual number of rows.
std::size_t backlog_beside(const options& given) {
  return std::min<std::size_t>(given.rows * (given.is_quick ? 2 : 50),
                               1'000'000);
}

/// The one `inboxctl ddl` recommends, and Postgres' own.
inbox::expected<std::vector<shape>> shapes(const std::string& url) {
  std::vector<shape> all;
  for (const std::uint32_t fillfactor : {50, 100}) {
    auto on = postgres_stage::open(url, fillfactor);
    if (!on)
      return std::unexpected(on.error());
    all.push_back({*on, fillfactor});
  }
  return all;
}

} // namespace

inbox::expected<std::vector<scenario>>
postgres_scenarios(const options& given) {
  const auto tables = shapes(given.url);
  if (!tables)
    return std::unexpected(tables.error());
  std::vector<scenario> all;
  for (const auto& in : *tables)
    for (const auto& how : cases()) {
      auto made = drain(in, given.url, how);
      if (!made)
        return std::unexpected(made.error());
      all.push_back(std::move(*made));
    }
  all.push_back(postgres_standard_scenario(tables->front().on, given.url));
  all.push_back(postgres_deleting_scenario(all.back().on, given.url));
  std::ranges::move(postgres_workflow_scenarios(all.back().on, given.url),
                    std::back_inserter(all));
  std::ranges::move(
    postgres_fair_scenarios(all.back().on, given.url, given.is_quick),
    std::back_inserter(all));
  all.push_back(postgres_fan_in_scenario(tables->front().on, given.url));
  auto under_snapshot = held(tables->front(), given.url);
  if (!under_snapshot)
    return std::unexpected(under_snapshot.error());
  std::ranges::move(*under_snapshot, std::back_inserter(all));
  auto shared = shared_commits(tables->front(), given.url);
  if (!shared)
    return std::unexpected(shared.error());
  all.push_back(std::move(*shared));
  auto writes = postgres_transactions_scenario(tables->front().on, given.url);
  if (!writes)
    return std::unexpected(writes.error());
  all.push_back(std::move(*writes));
  std::ranges::move(postgres_enqueue_scenarios(tables->back().on, given.url),
                    std::back_inserter(all));
  auto waits = postgres_latency_scenarios(tables->back().on, given.url);
  if (!waits)
    return std::unexpected(waits.error());
  std::ranges::move(*waits, std::back_inserter(all));
  all.push_back(postgres_held_latency_scenario(tables->front().on, given.url));
  auto steady = postgres_steady_scenario(tables->front().on, given.url);
  if (!steady)
    return std::unexpected(steady.error());
  all.push_back(std::move(*steady));
#ifdef BENCH_MONITOR
  all.push_back(postgres_metrics_scenario(tables->front().on, given.url));
#endif
  auto queues = postgres_queues_scenarios(given.url);
  if (!queues)
    return std::unexpected(queues.error());
  std::ranges::move(*queues, std::back_inserter(all));
  auto fifo = postgres_fifo_scenario(given.url);
  if (!fifo)
    return std::unexpected(fifo.error());
  all.push_back(std::move(*fifo));
  auto records = postgres_outbox_scenarios(tables->back().on, given.url);
  if (!records)
    return std::unexpected(records.error());
  std::ranges::move(*records, std::back_inserter(all));
  std::ranges::move(relay_scenarios(tables->back().on, given),
                    std::back_inserter(all));
  std::ranges::move(postgres_idle_scenarios(tables->back().on, given.url),
                    std::back_inserter(all));
  auto claims = postgres_backlog_scenarios(tables->back().on, given.url,
                                           backlog_beside(given));
  if (!claims)
    return std::unexpected(claims.error());
  std::ranges::move(*claims, std::back_inserter(all));
#ifdef BENCH_NODES
  add_actor_scenarios(all, "postgres", tables->back().on,
                      inbox::postgres::pool(given.url));
#endif
  return all;
}

} // namespace bench
