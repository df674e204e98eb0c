#include <atomic>

#include "databases.hpp"
#include "furnished_stage.hpp"
#include "inbox/postgres/dialect.hpp"
#include "inbox/postgres/pool.hpp"
#include "library.hpp"
#include "postgres_stage.hpp"
#include "postgres_workers.hpp"

namespace bench {

namespace {

constexpr std::size_t fifo_count = 24;
constexpr std::uint32_t fifo_sessions = 8;
constexpr serving fifo_serving{.workers = 4, .is_fifo = true};

std::vector<std::string> fifo_groups() {
  std::vector<std::string> all;
  for (std::size_t i = 0; i < fifo_count; ++i)
    all.push_back(std::string{group_name} + std::to_string(i));
  return all;
}

/// One trip and one commit: settles the group's last row, takes its turn and
/// claims its next row.
inbox::expected<pg_result> next_head(pg_hand& hand,
                                     const inbox::statement& guard,
                                     const pg_values& before,
                                     const pg_values& with) {
  auto& on = hand.on;
  const bool settles = !before.ids.empty();
  auto sent = settles ? on.queue("ack", hand.ack, before)
                      : inbox::expected<void>{};
  sent = sent.and_then([&] { return on.queue("guard", guard, with); })
           .and_then([&] { return on.queue("claim", hand.claim, with); })
           .and_then([&] { return on.sync(); });
  for (int others = settles ? 2 : 1; sent && others > 0; --others)
    sent = on.next().transform([](const pg_result&) {});
  if (!sent)
    return std::unexpected(sent.error());
  auto claimed = on.next();
  if (auto ended = on.synced(); !ended)
    return std::unexpected(ended.error());
  return claimed;
}

inbox::expected<void> drain(pg_hand& hand, const inbox::statement_set& set,
                            const std::string& group, tally& rows) {
  std::vector<std::int64_t> held;
  pg_values before;
  do {
    before.ids = held;
    const auto now = inbox::host_now();
    const pg_values with{
      now, inbox::lease_end(now, set.of().lease()), {}, {}, group};
    const auto claimed = next_head(hand, set.at(inbox::event::guard).front(),
                                   before, with);
    if (!claimed)
      return std::unexpected(claimed.error());
    held = handle(*claimed, rows);
    before = with;
  } while (!held.empty());
  return {};
}

/// One group after another, each connection one at a time.
inbox::expected<void> head_claims(const pg_loop& loop, stopwatch& watch,
                                  tally& rows) {
  const auto all = fifo_groups();
  const auto& set = *loop.statements;
  std::atomic<std::size_t> next = 0;
  return run_workers(loop, watch, [&](pg_hand& hand) {
    auto done = hand.on
                  .prepare("guard", set.at(inbox::event::guard).front().text)
                  .and_then([&] { return hand.on.enter_pipeline(); });
    for (auto at = next++; done && at < all.size(); at = next++)
      done = drain(hand, set, all[at], rows);
    return done;
  });
}

} // namespace

inbox::expected<scenario> postgres_fifo_scenario(const std::string& url) {
  auto on = postgres_stage::open(url, 50, fifo_groups());
  if (!on)
    return std::unexpected(on.error());
  auto by = pg_link::open(url);
  if (!by)
    return std::unexpected(by.error());
  auto set = statements(inbox::postgres::dialect{}, fifo_serving);
  if (!set)
    return std::unexpected(set.error());
  const subject library{"inbox", fifo_sessions,
                        [=](stopwatch& watch, tally& rows) {
                          return drain_by_library(
                            inbox::postgres::pool(url, {.size = fifo_sessions}),
                            fifo_serving, watch, rows, fifo_groups());
                        }};
  const subject raw{
    "head_claims", fifo_sessions,
    [loop = pg_loop{url, *set, fifo_sessions}](stopwatch& watch, tally& rows) {
      return head_claims(loop, watch, rows);
    }};
  // As `inboxctl ddl` prints it for FIFO groups.
  const auto index_leases = [link = std::make_shared<pg_link>(std::move(*by))] {
    return link
      ->run("CREATE INDEX ON " + std::string{table_name}
            + " (name, locked_until) WHERE locked_until IS NOT NULL")
      .transform([](const pg_result&) {});
  };
  return scenario{"postgres.fifo" + std::to_string(fifo_count),
                  std::make_shared<furnished_stage>(*on, index_leases),
                  {library, raw},
                  true};
}

} // namespace bench
