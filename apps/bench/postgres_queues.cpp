#include "databases.hpp"
#include "inbox/postgres/dialect.hpp"
#include "inbox/postgres/pool.hpp"
#include "library.hpp"
#include "postgres_loops.hpp"
#include "postgres_stage.hpp"

namespace bench {

namespace {

constexpr std::size_t queue_count = 24;
constexpr std::uint32_t queues_sessions = 8;
constexpr serving queues_serving{inbox::form::lease, 1, 100};

std::vector<std::string> groups() {
  std::vector<std::string> all;
  for (std::size_t i = 0; i < queue_count; ++i)
    all.push_back(std::string{group_name} + std::to_string(i));
  return all;
}

} // namespace

inbox::expected<std::vector<scenario>>
postgres_queues_scenarios(const std::string& url) {
  auto on = postgres_stage::open(url, 50, groups());
  if (!on)
    return std::unexpected(on.error());
  auto set = statements(inbox::postgres::dialect{}, queues_serving);
  if (!set)
    return std::unexpected(set.error());
  const subject library{
    "inbox", queues_sessions, [=](stopwatch& watch, tally& rows) {
      return drain_by_library(
        inbox::postgres::pool(url, {.size = queues_sessions}), queues_serving,
        watch, rows, groups());
    }};
  const pg_loop loop{url, *set, 2, queues_serving.prefetch};
  const subject raw{"lease_fused_any", loop.connections,
                    [=](stopwatch& watch, tally& rows) {
                      return lease_fused_groups(loop, groups(), watch, rows);
                    }};
  return std::vector<scenario>{
    {"postgres.queues" + std::to_string(queue_count) + ".k100.ff50",
     *on,
     {library, raw}}};
}

} // namespace bench
