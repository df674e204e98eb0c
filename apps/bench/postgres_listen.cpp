#include "postgres_listen.hpp"

#include "jobs.hpp"

namespace bench {

namespace {

using namespace std::chrono_literals;

constexpr inbox::duration listen_patience = 10s;

/// Claims and settles until a claim is short.
inbox::expected<void> work_off(const pg_loop& loop, pg_hand& hand, arrivals& at,
                               tally& rows) {
  for (;;) {
    const auto now = inbox::host_now();
    pg_values with{
      now, inbox::lease_end(now, loop.statements->of().lease()), {}};
    const auto claimed = hand.on.run_prepared("claim", hand.claim, with);
    if (!claimed)
      return std::unexpected(claimed.error());
    for (int i = 0; i < PQntuples(claimed->get()); ++i)
      at.begin(integer_at(*claimed, i, 0));
    const auto held = handle(*claimed, rows);
    if (held.empty())
      return {};
    with.ids = held;
    if (auto acked = hand.on.run_prepared("ack", hand.ack, with); !acked)
      return std::unexpected(acked.error());
    if (held.size() < loop.rows)
      return {};
  }
}

} // namespace

inbox::expected<void> listen(const pg_loop& loop, pg_hand& hand, arrivals& at,
                             std::promise<void>& ready, tally& rows) {
  auto ear = pg_link::open(loop.url);
  if (!ear)
    return std::unexpected(ear.error());
  if (auto heard = ear->run("LISTEN " + std::string{table_name}); !heard)
    return std::unexpected(heard.error());
  ready.set_value();
  while (rows.handled() < rows.rows()) {
    if (auto heard = ear->await_announcement(listen_patience); !heard)
      return heard;
    if (auto done = work_off(loop, hand, at, rows); !done)
      return done;
  }
  return {};
}

std::string insert_and_announce(std::size_t rows) {
  const std::string table{table_name};
  const auto group = "'" + std::string{group_name} + "'";
  return "INSERT INTO " + table + " (name, retry_after, payload) SELECT "
         + group + ", now(), 'x' FROM generate_series(1, "
         + std::to_string(rows) + "); SELECT pg_notify('" + table + "', "
         + group + ")";
}

inbox::expected<void> begin_snapshot(pg_link& by) {
  return by.run("BEGIN ISOLATION LEVEL REPEATABLE READ")
    .and_then(
      [&](const pg_result&) { return by.run("SELECT count(*) FROM pg_class"); })
    .transform([](const pg_result&) {});
}

} // namespace bench
