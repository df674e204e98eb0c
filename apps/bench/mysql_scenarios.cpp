#include "databases.hpp"
#include "inbox/mysql/pool.hpp"
#include "jobs.hpp"
#include "library.hpp"
#include "mysql_loops.hpp"
#include "mysql_stage.hpp"

namespace bench {

namespace {

subject by_library(const std::string& url, const serving& how,
                   std::string name = "inbox") {
  const auto sessions = how.form == inbox::form::lease ? 8 : how.workers + 1;
  return {std::move(name), sessions, [=](stopwatch& watch, tally& rows) {
            const auto over = inbox::mysql::pool(url, {.size = sessions});
            return drain_by_library(over, how, watch, rows);
          }};
}

using raw = inbox::expected<void> (*)(const mysql_loop&, stopwatch&, tally&);

subject by_loop(std::string name, raw run, const mysql_loop& loop) {
  return {std::move(name), loop.connections,
          [run, loop](stopwatch& watch, tally& rows) {
            return run(loop, watch, rows);
          }};
}

/// Two connections keep two cores busy; one has as many rows in hand as the
/// library.
scenario lease(std::shared_ptr<stage> on, const std::string& url,
               std::uint32_t prefetch) {
  const serving how{inbox::form::lease, 4, prefetch};
  auto without = how;
  without.low_water_mark = false;
  const mysql_loop loop{url, 2, prefetch};
  const mysql_loop alone{url, 1, prefetch};
  return {"mariadb.lease.k" + std::to_string(prefetch) + ".w4",
          std::move(on),
          {by_library(url, how), by_library(url, without, "inbox, no mark"),
           by_loop("lease_fused_mark", mysql_lease_fused_mark, loop),
           by_loop("lease_fused_mark, 1", mysql_lease_fused_mark, alone),
           by_loop("lease_fused", mysql_lease_fused, loop),
           by_loop("lease_batch", mysql_lease_batch, loop)}};
}

scenario row_lock(std::shared_ptr<stage> on, const std::string& url,
                  std::uint32_t workers) {
  const mysql_loop loop{url, workers};
  return {"mariadb.row_lock.w" + std::to_string(workers),
          std::move(on),
          {by_library(url, {inbox::form::row_lock, workers, 1}),
           by_loop("rowlock", mysql_row_lock, loop),
           by_loop("rowlock_ms1", mysql_row_lock_ms1, loop)},
          true};
}

/// Single rows that share a commit, a hundred at a time.
scenario shared_commits(std::shared_ptr<stage> on, const std::string& url) {
  const serving how{
    .form = inbox::form::row_lock, .workers = 4, .commit_every = 100};
  const mysql_loop loop{url, 2, how.commit_every};
  return {"mariadb.row_lock.commit_every",
          std::move(on),
          {by_library(url, how), by_loop("rowlock", mysql_row_lock, loop),
           by_loop("rowlock_ms1", mysql_row_lock_ms1, loop)}};
}

} // namespace

inbox::expected<std::vector<scenario>> mysql_scenarios(const options& given) {
  const auto& url = given.mysql_url;
  return mysql_stage::open(url).transform([&](std::shared_ptr<mysql_stage> on) {
    std::vector all{lease(on, url, 100), lease(on, url, 1000),
                    row_lock(on, url, 1), row_lock(on, url, 4),
                    shared_commits(on, url)};
#ifdef BENCH_NODES
    add_actor_scenarios(all, "mariadb", on, inbox::mysql::pool(url));
#endif
    return all;
  });
}

} // namespace bench
