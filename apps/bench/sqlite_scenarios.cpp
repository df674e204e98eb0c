#include <algorithm>

#include "databases.hpp"
#include "inbox/sqlite/dialect.hpp"
#include "inbox/sqlite/pool.hpp"
#include "library.hpp"
#include "sqlite_loops.hpp"
#include "sqlite_stage.hpp"

namespace bench {

namespace {

constexpr std::uint32_t claimed = 100;
/// One writes; the others are there as in a service. Each worker keeps one more
/// in the advisory form.
std::uint32_t sessions_for(const serving& how) {
  return how.form == inbox::form::lease ? 3 : how.workers + 2;
}

subject by_sqlite_library(const std::string& file, const serving& how) {
  const auto sessions = sessions_for(how);
  return {"inbox", sessions, [=](stopwatch& watch, tally& rows) {
            const auto over = inbox::sqlite::pool(
              file, {.size = sessions, .wal = true});
            return drain_by_library(over, how, watch, rows,
                                    {std::string{group_name}},
                                    how.batch > 1 ? serve_batches : serve_rows);
          }};
}

inbox::expected<scenario> drain(const options& given, synchronous sync,
                                const serving& how) {
  auto on = sqlite_stage::open(given.dir, sync);
  if (!on)
    return std::unexpected(on.error());
  auto set = statements(inbox::sqlite::dialect{}, how);
  if (!set)
    return std::unexpected(set.error());
  const auto rows = std::max(how.prefetch, how.batch);
  const sqlite_loop loop{(*on)->file(), *set, rows};
  const auto raw = [&](std::string name, auto run) {
    return subject{std::move(name), 1, [=](stopwatch& watch, tally& rows) {
                     return run(loop, watch, rows);
                   }};
  };
  return scenario{"sqlite." + std::string{to_string(how.form)} + "."
                    + std::string{to_string(sync)} + ".k" + std::to_string(rows)
                    + ".w" + std::to_string(how.workers),
                  *on,
                  {by_sqlite_library((*on)->file(), how),
                   raw("sel_fused", sel_fused), raw("sel_each", sel_each)},
                  // Each of the last loop's commits waits for the disk.
                  sync == synchronous::full};
}

} // namespace

inbox::expected<std::vector<scenario>> sqlite_scenarios(const options& given) {
  std::vector<scenario> all;
  for (const auto sync : {synchronous::normal, synchronous::full})
    for (const std::uint32_t workers : {1, 4}) {
      auto made = drain(given, sync, {inbox::form::lease, workers, claimed});
      if (!made)
        return std::unexpected(made.error());
      all.push_back(std::move(*made));
    }
  auto keyed = drain(
    given, synchronous::normal,
    {.form = inbox::form::advisory, .workers = 4, .batch = claimed});
  if (!keyed)
    return std::unexpected(keyed.error());
  all.push_back(std::move(*keyed));
  // A file of their own, as durable as a producer's own is by default.
  auto on = sqlite_stage::open(given.dir, synchronous::full);
  if (!on)
    return std::unexpected(on.error());
  std::ranges::move(sqlite_enqueue_scenarios(*on, (*on)->file()),
                    std::back_inserter(all));
#ifdef BENCH_NODES
  add_actor_scenarios(all, "sqlite", *on, inbox::sqlite::pool((*on)->file()));
#endif
  return all;
}

} // namespace bench
